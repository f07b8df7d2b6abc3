/**
 * One student's activity on a learning platform, with the behaviour of Moodle's SCORM 2004 player that can lose work.
 * Options add that of other players. It shares no code with the product.
 */
import { strFromU8, unzipSync } from "fflate";
import type { ScormApi } from "../../../src/teaching/platform/scorm.ts";

type Values = Map<string, string>;

export interface Connection {
	isOnline: boolean;
}

export class FakePlatform {
	account = "student1";
	name = "Student, Test";
	suspendDataCharsMax = 64_000;
	/** The number of commits that have changed the stored data. */
	writeCount = 0;
	commitCount = 0;
	/** The server refuses every commit. */
	isDown = false;
	/** Values of `cmi.mode` or `cmi.credit` with which commits succeed and store nothing, as on ILIAS. */
	discardingMode: readonly [element: string, value: string] | null = null;
	/** As in Rustici's player, a commit succeeds and sends nothing. Only `post` and `Terminate` do. */
	defersCommits = false;
	/** Fires the timer of the latest page's player. */
	post: () => void = () => {};
	#stored: Values = new Map();
	#item: string | undefined;
	#login = 0;

	get suspendData(): string {
		return this.#stored.get("cmi.suspend_data") ?? "";
	}

	get completion(): string | undefined {
		return this.#stored.get("cmi.completion_status");
	}

	plant(suspendData: string): void {
		this.#stored.set("cmi.suspend_data", suspendData).set("cmi.exit", "suspend");
	}

	/** A package with another item identifier deletes everybody's data. */
	upload(zip: Uint8Array): void {
		const manifest = strFromU8(unzipSync(zip)["imsmanifest.xml"] ?? new Uint8Array());
		const item = /<item identifier="([^"]+)"/.exec(manifest)?.[1];
		if (item !== this.#item) this.#stored = new Map();
		this.#item = item;
	}

	/** Open pages stay refused, even after a new login. */
	expireLogin(): void {
		this.#login++;
	}

	startNewAttempt(): void {
		this.#stored = new Map();
	}

	/** The page gets the data of this moment, and never sees what another device commits later. */
	open(connection: Connection): ScormApi {
		const login = this.#login;
		const values: Values = new Map(this.#stored.get("cmi.exit") === "suspend" ? this.#stored : []);
		values.delete("cmi.exit");
		values.set("cmi.learner_id", this.account).set("cmi.learner_name", this.name);
		if (this.discardingMode !== null) values.set(...this.discardingMode);
		const set: Values = new Map();
		let unsent: Values = new Map();
		let errorCode = "0";
		const finish = (code: string): string => {
			errorCode = code;
			return String(code === "0");
		};
		const store = (changes: Values): string => {
			if (this.discardingMode !== null) return finish("0");
			// Offline, a commit succeeds, and its values count as sent.
			if (connection.isOnline && (this.isDown || login !== this.#login)) return finish("101");
			const before = this.suspendData;
			if (connection.isOnline)
				this.#stored = new Map([...this.#stored, ...changes, ["cmi.exit", set.get("cmi.exit") ?? ""]]);
			if (this.suspendData !== before) this.writeCount++;
			unsent = new Map();
			return finish("0");
		};
		this.post = () => void store(unsent);
		return {
			Initialize: () => finish("0"),
			GetValue: (element) => {
				finish(values.has(element) ? "0" : "403");
				return values.get(element) ?? "";
			},
			SetValue: (element, value) => {
				if (element === "cmi.suspend_data" && value.length > this.suspendDataCharsMax) return finish("406");
				if (values.get(element) !== value) unsent.set(element, value);
				values.set(element, value);
				set.set(element, value);
				return finish("0");
			},
			Commit: () => {
				this.commitCount++;
				return this.defersCommits ? finish("0") : store(unsent);
			},
			Terminate: () => store(set),
			GetLastError: () => errorCode,
		};
	}
}
