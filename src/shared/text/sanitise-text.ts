/** Makes text from SQLite, a parser or a file safe to show: removes control characters and limits the length. */
export function sanitiseText(text: string): string {
	return text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu, " ").slice(0, 300);
}
