/** Turns a lesson's picture into a file for a learning management system. */
import { imageMeta } from "image-meta";
import { base64Of } from "../../../teaching/lesson/pictures/pictures.ts";
import { hashJson } from "../../batch/identity.ts";
import { serialiseDocument, XmlTree } from "../../files/xml.ts";

/**
 * The name comes from the content, so it is unique, safe in an address, and reveals no answer. A file can be opened on
 * its own, where SVG would run scripts, so an SVG is wrapped in another one that displays it as an image.
 */
export function toPictureFile(url: string): { readonly name: string; readonly bytes: Buffer } {
	const bytes = Buffer.from(base64Of(url), "base64");
	const { type, width, height } = imageMeta(bytes);
	const name = `${hashJson(url).slice(0, 16)}.${type}`;
	if (type !== "svg") return { name, bytes };
	const tree = new XmlTree("http://www.w3.org/2000/svg");
	const image = tree.element("image", { width, height, href: url });
	const wrapper = tree.element("svg", { width, height, viewBox: `0 0 ${width} ${height}`, style: "background:#fff" }, [
		image,
	]);
	return { name, bytes: Buffer.from(serialiseDocument(wrapper)) };
}
