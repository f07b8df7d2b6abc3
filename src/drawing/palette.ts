/**
 * Drawing colours of both themes, for the window's canvases and for exports. The style sheet defines the same colours
 * under the same names; a test compares them. Pure.
 */

/**
 * `paper`, `surface` and `raised` are backgrounds; `ink`, `soft` and `faint` are foregrounds of decreasing contrast;
 * `past` and `future` highlight an event's causes and effects.
 */
export const colourNames = [
	"paper",
	"surface",
	"raised",
	"ink",
	"soft",
	"faint",
	"line",
	"good",
	"bad",
	"warning",
	"quiet",
	"accent",
	"message",
	"reply",
	"select",
	"past",
	"future",
] as const;
export type DrawingColour = (typeof colourNames)[number];
export type DrawingPalette = { readonly [name in DrawingColour]: string };

export const drawingThemes = ["light", "dark"] as const;
export type DrawingTheme = (typeof drawingThemes)[number];

export const palettes: { readonly [theme in DrawingTheme]: DrawingPalette } = {
	light: {
		paper: "#f4f2ec",
		surface: "#fdfcf9",
		raised: "#ffffff",
		ink: "#17202c",
		soft: "#475264",
		faint: "#7b8494",
		line: "#d9d5ca",
		good: "#0b6b78",
		bad: "#b8360a",
		warning: "#855600",
		quiet: "#5a6575",
		accent: "#5637c0",
		message: "#1857c4",
		reply: "#0b6b78",
		select: "#d29200",
		past: "#5637c0",
		future: "#b3560a",
	},
	dark: {
		paper: "#10141a",
		surface: "#171c24",
		raised: "#1f2630",
		ink: "#edf1f6",
		soft: "#b3bdcb",
		faint: "#77839a",
		line: "#2c3542",
		good: "#45c6d4",
		bad: "#ff8f66",
		warning: "#f0bd4b",
		quiet: "#9aa6b6",
		accent: "#a78dff",
		message: "#7fb2ff",
		reply: "#45c6d4",
		select: "#ffcf4a",
		past: "#a78dff",
		future: "#ffae5c",
	},
};

/** The fills of the regions in the editor's plan. They are not in the palette, which exports copy. */
export const washes = {
	light: { sunk: "#ece9e1", "select-wash": "#fbf0cf" },
	dark: { sunk: "#0b0f14", "select-wash": "#3a3113" },
} as const;

/** CSS variable references, for pages that define these colours and follow the reader's theme. */
export const pagePalette = Object.fromEntries(colourNames.map((name) => [name, `var(--${name})`])) as DrawingPalette;

/** Appends an alpha channel to a `#rrggbb` colour; other formats are returned unchanged. @param opacity 0..1 */
export function withOpacity(colour: string, opacity: number): string {
	if (!/^#[0-9a-f]{6}$/i.test(colour)) return colour;
	return `${colour}${Math.round(Math.min(1, Math.max(0, opacity)) * 255)
		.toString(16)
		.padStart(2, "0")}`;
}
