const entities: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** Code with more characters than this may wrap across lines. */
const NAME_MAX = 40;

/** Escapes text as HTML and turns `backticks` into code elements. */
export function formatInline(text: string): string {
  const escaped = text.replace(/[&<>"]/g, (character) => entities[character] ?? character);
  return escaped.replace(/`([^`]+)`/g, (_, code: string) =>
    code.length > NAME_MAX ? `<code class="long">${code}</code>` : `<code>${code}</code>`,
  );
}
