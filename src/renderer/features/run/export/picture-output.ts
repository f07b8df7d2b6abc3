/** Saves a previewed picture, or copies it to the clipboard. */
import type { CallRequest } from "../../../../contract/calls.ts";
import { type ExportTraits, exportFileName } from "../../../../contract/export-name.ts";
import type { AppController } from "../../../app/app-controller.ts";
import { isDesktop } from "../../../connection/transport.ts";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import type { ExportRequest } from "./export-request.ts";
import { storedBytesMax, svgToPng } from "./png.ts";

const labels = strings.export;

export interface Picture {
	/** Names the file and the format. */
	readonly subject: "topology" | "timeline";
	readonly svg: string;
	readonly traits: ExportTraits;
	/** Makes the same SVG in the lab service, which has no limit on its size. */
	readonly request?: ExportRequest;
}

const toPng = ({ svg, subject }: Picture): ReturnType<typeof svgToPng> => svgToPng(svg, { format: `png-${subject}` });

export async function savePicture(
	app: AppController,
	run: RunController,
	picture: Picture,
	extension: "svg" | "png",
): Promise<void> {
	const isPng = extension === "png";
	const bytes = isPng ? await toPng(picture) : new TextEncoder().encode(picture.svg);
	if (bytes === null) return app.notify("warning", labels.renderFailed);
	if (bytes.length > storedBytesMax)
		return picture.request === undefined ? app.notify("warning", labels.tooLarge) : app.jobs.export(picture.request);
	const mediaType = isPng ? "image/png" : "image/svg+xml";
	await saveImage(app, run, { bytes, mediaType, traits: picture.traits, extension: `${picture.subject}.${extension}` });
}

interface ImageFile extends Pick<CallRequest<"files.store">, "bytes" | "mediaType"> {
	readonly traits: ExportTraits;
	readonly extension: string;
}

/** Offers the image under a name that tells it from the session's other exports. */
export async function saveImage(app: AppController, run: RunController, image: ImageFile): Promise<void> {
	const { bytes, mediaType, traits, extension } = image;
	const { session, branch } = run.state.run;
	const documentName = app.sessionFile.store.get().file?.name ?? session;
	const name = exportFileName({ documentName, branch }, traits, extension);
	const stored = await app.attempt(app.client.call("files.store", { name, mediaType, bytes }));
	if (stored !== undefined) await app.save(stored.ticket);
}

/** Call it during the click: Safari refuses a later write, so the clipboard gets a promise of the PNG. */
export async function copyPicture(app: AppController, picture: Picture): Promise<boolean> {
	const blob = toPng(picture).then((png) => {
		if (png === null) throw new Error("the picture cannot be rasterised");
		return new Blob([png], { type: "image/png" });
	});
	// Plain HTTP has no clipboard, and a frame or the user can forbid it.
	const write = async (): Promise<void> => navigator.clipboard.write([new ClipboardItem({ "image/png": blob })]);
	const [drawing, writing] = await Promise.allSettled([blob, write()]);
	if (drawing.status === "rejected") app.notify("warning", labels.renderFailed, { isOfDialog: true });
	else if (writing.status === "rejected") {
		const text = isDesktop() ? labels.copyFailed : strings.frame.noClipboard;
		app.notify("warning", text, { advice: labels.saveInstead, isOfDialog: true });
	}
	return writing.status === "fulfilled";
}
