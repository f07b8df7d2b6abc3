/**
 * Runs the window's CommonJS chunks as inline scripts, each when it is first needed. Modules could import each other
 * only by URL, and the content security policy allows scripts only by their hashes.
 */
import type { FileContents } from "../files/page-html.ts";
import { deferredPrefix, windowFolder } from "./page-protocol.ts";

type Require = (path: string) => object;

/** The build wraps each chunk so that it only sets `run` on its own element. */
interface ChunkScript extends HTMLScriptElement {
	run?(require: Require, exports: object): void;
}

export function addElement<Added extends HTMLElement>(element: Added, content: Uint8Array | undefined): Added {
	element.textContent = new TextDecoder().decode(content);
	return document.head.appendChild(element);
}

export function createRequire(files: FileContents): Require {
	const chunks = new Map<string, object>();
	function run(name: string, exports: object): void {
		const script: ChunkScript = addElement(document.createElement("script"), files[windowFolder + name]);
		if (script.run === undefined) throw new Error(`The browser did not run the script ${name}`);
		script.run(require, exports);
	}
	function require(path: string): object {
		const name = path.replace("./", "");
		const known = chunks.get(name);
		if (known !== undefined) return known;
		const exports = {};
		chunks.set(name, exports);
		if (!name.startsWith(deferredPrefix)) {
			run(name, exports);
			return exports;
		}
		// Reading any export reaches this prototype, which runs the chunk and removes itself.
		const get = (_: object, key: PropertyKey): unknown => {
			run(name, Object.setPrototypeOf(exports, null));
			return Reflect.get(exports, key);
		};
		return Object.setPrototypeOf(exports, new Proxy({}, { get }));
	}
	return require;
}
