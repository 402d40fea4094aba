/* The outline that review, checkpoints and recommendations load. */
import { outlineCourse } from '../progress/build-course.ts';

export async function GET(): Promise<Response> {
  return Response.json(await outlineCourse());
}
