/**
 * Emulates Electron's contextBridge. Runs before the page's scripts, once in the main world and once in an isolated
 * world, followed there by the preload script. The worlds share only the DOM, so values cross as copies and functions
 * as proxies. Not a module: its text is injected into the page. In the isolated world it returns the `electron` module
 * of a sandboxed preload script.
 */
(world, bridgeKey, send) => {
	if (window !== window.top) return undefined;
	const isPage = world === "page";
	const incomingEvent = `${bridgeKey}:${world}`;
	const outgoingEvent = `${bridgeKey}:${isPage ? "preload" : "page"}`;
	/** Functions exposed to the other world, by ID. */
	const exposed = new Map();
	let answer;

	const dispatch = (detail) => document.dispatchEvent(new CustomEvent(outgoingEvent, { detail }));

	const pack = (value) => {
		if (typeof value === "function") {
			const id = exposed.size;
			exposed.set(id, value);
			return { $function: id };
		}
		if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
		if (Array.isArray(value)) return value.map(pack);
		return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, pack(part)]));
	};

	const unpack = (value) => {
		if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
		if (Array.isArray(value)) return value.map(unpack);
		if ("$function" in value) return (...args) => call(value.$function, args);
		return Object.freeze(Object.fromEntries(Object.entries(value).map(([name, part]) => [name, unpack(part)])));
	};

	/** Calls a function in the other world synchronously. */
	const call = (id, args) => {
		answer = undefined;
		dispatch({ id, args: args.map(pack) });
		const result = answer;
		answer = undefined;
		if (result === undefined) throw new Error("the other world does not answer");
		if (result.error !== undefined) throw new Error(result.error);
		return unpack(result.value);
	};

	const invoke = ({ id, args }) => {
		try {
			return { value: pack(exposed.get(id)(...args.map(unpack))) };
		} catch (error) {
			return { error: String(error?.message ?? error) };
		}
	};

	document.addEventListener(incomingEvent, ({ detail }) => {
		if (detail.answer !== undefined) answer = detail.answer;
		else if (detail.name !== undefined)
			Object.defineProperty(window, detail.name, {
				value: unpack(detail.api),
				writable: false,
				configurable: false,
				enumerable: true,
			});
		else dispatch({ answer: invoke(detail) });
	});
	if (isPage) return undefined;

	/** Rejects values that cannot be cloned, as Electron does, and also cloneable values that JSON cannot carry. */
	const toText = (content) =>
		JSON.stringify(structuredClone(content), (_, value) => {
			if (value instanceof Uint8Array) return { $bytes: value.toBase64() };
			const isPlain =
				["string", "boolean", "number"].includes(typeof value) ||
				value === null ||
				[Object.prototype, Array.prototype].includes(Object.getPrototypeOf(value));
			if (!isPlain)
				throw new TypeError(
					`the stand-in transfers only plain data and bytes, not ${Object.prototype.toString.call(value)}`,
				);
			return value;
		});
	const fromText = (text) =>
		JSON.parse(text, (_, value) =>
			typeof value === "object" && value !== null && "$bytes" in value ? Uint8Array.fromBase64(value.$bytes) : value,
		);

	const listeners = new Map();
	globalThis[bridgeKey] = (text) => {
		const { channel, values } = fromText(text);
		for (const listener of [...(listeners.get(channel) ?? [])]) listener({}, ...values);
	};
	return {
		contextBridge: { exposeInMainWorld: (name, api) => dispatch({ name, api: pack(api) }) },
		ipcRenderer: {
			send: (channel, ...values) => send(toText({ channel, values })),
			on: (channel, listener) => listeners.set(channel, (listeners.get(channel) ?? new Set()).add(listener)),
			off: (channel, listener) => listeners.get(channel)?.delete(listener),
		},
	};
};
