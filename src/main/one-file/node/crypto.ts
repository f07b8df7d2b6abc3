/** `node:crypto`. The browser's own digests are asynchronous, and missing on servers without HTTPS. */
import { sha256 } from "@noble/hashes/sha2.js";
import { Buffer } from "./buffer.ts";

type DigestEncoding = "hex" | "base64";

export class Hash {
	readonly #state = sha256.create();

	update(content: string | Uint8Array, _encoding?: "utf8"): this {
		this.#state.update(typeof content === "string" ? Buffer.from(content) : content);
		return this;
	}

	digest(): Buffer;
	digest(encoding: DigestEncoding): string;
	digest(encoding?: DigestEncoding): Buffer | string {
		const bytes = Buffer.from(this.#state.digest());
		return encoding === undefined ? bytes : bytes.toString(encoding);
	}
}

export const createHash = (_algorithm: "sha256"): Hash => new Hash();

export const hash = (algorithm: "sha256", content: string | Uint8Array, encoding: DigestEncoding = "hex"): string =>
	createHash(algorithm).update(content).digest(encoding);

export const randomBytes = (count: number): Buffer => crypto.getRandomValues(Buffer.alloc(count));

/** The bias is negligible for ranges far below 2^48, such as those of seeds. */
export const randomInt = (min: number, limit: number): number =>
	min + (randomBytes(6).readUIntBE(0, 6) % (limit - min));

export { leftOut as createCipheriv, leftOut as randomUUID } from "./left-out.ts";
