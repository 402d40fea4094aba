/* The outline that review, checkpoints and recommendations load. */
import { outlineCourse } from '../progress/outline-course.ts';

export async function GET(): Promise<Response> {
  return Response.json(await outlineCourse());
}
