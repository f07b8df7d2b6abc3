/** The calls that concern the native parts of a window. Only the desktop application handles them. Pure. */
import { count, emptyObject, type Infer, list, text, z } from "../shared/encoding/schema.ts";
import { menuActions } from "./window-actions.ts";

export const filePath = text(32_768);
export const pickedFilesMax = 20_000;

/** What the menus and the frame of a window need to know about its page. */
const pageState = z.strictObject({
	enabledActions: list(z.enum(menuActions), menuActions.length),
	isEditingText: z.boolean(),
	hasSelectedText: z.boolean(),
	theme: z.enum(["system", "light", "dark"]),
});
export type PageState = Infer<typeof pageState>;

const pickOptions = z.strictObject({
	title: text(255),
	target: z.enum(["file", "files", "folder"]),
	/** With their dots. Empty for all files. */
	extensions: list(text(16), 32),
});
export type PickOptions = Infer<typeof pickOptions>;

export const desktopCalls = {
	"desktop.setPageState": { request: pageState, reply: emptyObject },
	/**
	 * Shows the open dialog for files that the page reads itself. Each can be fetched once from its `url`. In a folder,
	 * `relativePath` begins with the folder's name, and otherwise it is empty.
	 */
	"desktop.pickFiles": {
		request: pickOptions,
		reply: z.strictObject({
			files: list(
				z.strictObject({ name: text(255), relativePath: filePath, bytes: count, url: text(255) }),
				pickedFilesMax,
			),
		}),
	},
	/** Only for a file that was saved since the application started. */
	"desktop.showInFolder": { request: z.strictObject({ path: filePath }), reply: emptyObject },
} as const;

export type DesktopCall = keyof typeof desktopCalls;
