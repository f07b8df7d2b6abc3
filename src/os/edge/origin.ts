/**
 * The server that has all films on its drive. Each request needs CPU time. The films are written once, at the first
 * start, and survive a crash.
 *
 * Must not know: that there are edge servers.
 */

import type {
	Inspection,
	Message,
	NodeContext,
	PlainValue,
	Service,
	ServiceDefinition,
	Task,
} from "../../core/node-api.ts";
import { encode } from "../../shared/codec.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import { required } from "../../shared/errors.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { contentFor, contentSum } from "../common/content.ts";
import {
	type HttpRequest,
	type HttpResponse,
	httpErrorReplies,
	isHttpRequest,
	requestMessage,
} from "../common/http/contract.ts";
import {
	defaultFilms,
	type Edition,
	type FilmContent,
	type FilmPath,
	healthPath,
	originServiceName,
	parseFilmPath,
	segmentPath,
} from "./contract.ts";
import { versionCached, versionPublished, versionServed } from "./fact-names.ts";
import {
	type FilmShape,
	type Manifest,
	type Rendition,
	renditionBytes,
	renditionsMax,
	segmentBytesMax,
	segmentsMax,
	shapeOf,
} from "./film.ts";

export const changeTimer = "origin.change";
const readSpan = "origin.read";

const settings = [
	{
		key: "films",
		label: "Films",
		help: "The names of the films.",
		type: { kind: "texts" },
		default: defaultFilms,
		isBasic: true,
	},
	{
		key: "filmSeconds",
		label: "Film length",
		help: "The length of each film.",
		type: { kind: "integer", from: 1, to: 36_000, unit: "seconds" },
		default: 60,
		isBasic: true,
	},
	{
		key: "segment",
		label: "Segment length",
		help: "The length of a segment.",
		type: { kind: "duration", from: "100ms", to: "1min" },
		default: "1s",
	},
	{
		key: "kilobitsPerSecond",
		label: "Bit rate",
		help: "The bit rate, which decides the size of a segment.",
		type: { kind: "integer", from: 1, to: 100_000, unit: "kilobits per second" },
		default: 32,
		isBasic: true,
	},
	{
		key: "renditions",
		label: "Renditions",
		help: "Versions of each film, each with half the previous bit rate.",
		type: { kind: "integer", from: 1, to: renditionsMax },
		default: 1,
	},
	{
		key: "work",
		label: "CPU time",
		help: "The CPU time of one request.",
		type: { kind: "duration", from: "1us", to: "1min" },
		default: "10ms",
	},
	{
		key: "requestsMax",
		label: "Requests at a time",
		help: "Requests processed at a time; others get 503.",
		type: { kind: "integer", from: 1, to: 100_000, unit: "requests" },
		default: 500,
	},
	{
		key: "changeEvery",
		label: "Content changes every",
		help: "The time between two versions of the content.",
		type: { kind: "duration", from: "1ms", to: "1000h" },
		defaultText: "it never changes",
	},
] as const satisfies readonly Setting[];

interface OriginConfig extends ConfigOf<typeof settings> {
	readonly shape: FilmShape;
}

function configure(given: PlainValue): OriginConfig {
	const { config, refuse } = readSettings(originServiceName, settings, given);
	const { films, segmentUs } = config;
	const lengthUs = config.filmSeconds * 1_000_000;
	const bitsPerSecond = config.kilobitsPerSecond * 1_000;
	const shape = shapeOf({ lengthUs, segmentUs, bitsPerSecond });
	if (shape.segments > segmentsMax) refuse("filmSeconds", `a film of at most ${segmentsMax} segments`);
	if (shape.segmentBytes > segmentBytesMax) refuse("kilobitsPerSecond", `segments of at most ${segmentBytesMax} bytes`);
	if (films.length > 100 || !films.every((film) => parseFilmPath(`/${film}/0`) !== undefined))
		refuse("films", "at most 100 names of letters, digits, - and _");
	return { ...config, shape };
}

const fileOf = (film: string, segment: number, rendition: number): string =>
	`film${segmentPath(film, segment, rendition)}`;
const retryAfterUs = 500_000;

class Origin {
	readonly #ctx: NodeContext;
	readonly #config: OriginConfig;
	readonly #manifests: ReadonlyMap<string, Uint8Array>;
	#isReady = false;
	#inFlight = 0;
	#tally = { served: 0, refused: 0, failed: 0, bytesOut: 0 };

	constructor(ctx: NodeContext, config: OriginConfig) {
		this.#ctx = ctx;
		this.#config = config;
		this.#manifests = new Map(config.films.map((film) => [film, encode(manifestOf(film, config))]));
	}

	/** Writes missing films to the drive. */
	*boot(): Task {
		this.#announceVersion();
		const drive = this.#drive;
		const known = new Set(drive.list("film/"));
		const { films, shape, renditions } = this.#config;
		for (const film of films) {
			for (let piece = 0; piece < shape.segments * renditions; piece++) {
				const segment = Math.floor(piece / renditions);
				const rendition = piece % renditions;
				const path = fileOf(film, segment, rendition);
				if (known.has(path)) continue;
				const written = yield* drive.put(path, contentFor(film, segment, renditionBytes(shape, rendition)));
				if (!written.ok) return this.#ctx.log(`${film} does not fit on the drive: ${written.error}`, "error");
			}
		}
		yield* drive.sync();
		this.#isReady = true;
	}

	/** The version follows from the clock, so a restart does not take it back. */
	get #edition(): Edition | undefined {
		const { changeEveryUs } = this.#config;
		if (changeEveryUs === undefined) return undefined;
		const version = Math.floor(Math.max(0, this.#ctx.wallUs()) / changeEveryUs) + 1;
		return { version, replacedAtUs: version * changeEveryUs };
	}

	#announceVersion(): void {
		const edition = this.#edition;
		if (edition === undefined) return;
		this.#ctx.fact(versionPublished, { version: edition.version });
		this.#ctx.after(edition.replacedAtUs - this.#ctx.wallUs(), changeTimer, () => this.#announceVersion());
	}

	*serve(message: Message<HttpRequest>): Task {
		// The transport discards duplicates (RFC 9293 3.4).
		if (message.copy > 0) return;
		const request = message.body;
		if (!isHttpRequest(request)) return this.#ctx.reply(message, { status: 400 } satisfies HttpResponse);
		if (!this.#isReady || this.#inFlight >= this.#config.requestsMax) {
			this.#tally.refused++;
			return this.#ctx.reply(message, { status: 503, retryAfterUs } satisfies HttpResponse);
		}
		if (request.path === healthPath) return this.#ctx.reply(message, { status: 200 } satisfies HttpResponse);
		const path = parseFilmPath(request.path);
		if (path === undefined || !this.#has(path)) return this.#ctx.reply(message, { status: 404 } satisfies HttpResponse);
		this.#inFlight++;
		const span = this.#ctx.startSpan(readSpan);
		const startedUs = this.#ctx.monoUs();
		yield* this.#ctx.compute(this.#config.workUs);
		const data = yield* this.#read(path);
		this.#inFlight--;
		span.finish(data === undefined ? "error" : "ok", { path: request.path });
		const us = this.#ctx.monoUs() - startedUs;
		this.#ctx.reply(message, this.#responseFor(data, us));
	}

	#responseFor(data: Uint8Array | undefined, us: number): HttpResponse {
		if (data === undefined) {
			this.#tally.failed++;
			return { status: 500 };
		}
		this.#tally.served++;
		this.#tally.bytesOut += data.length;
		const hops = [{ at: this.#ctx.self.name, did: "read", us } as const];
		const edition = this.#edition;
		return { status: 200, content: { data, hops, ...(edition && { edition }) } satisfies FilmContent };
	}

	#has({ film, part, rendition }: FilmPath): boolean {
		const { shape, renditions } = this.#config;
		return this.#manifests.has(film) && (part === "manifest" || (part < shape.segments && rendition < renditions));
	}

	*#read({ film, part, rendition }: FilmPath): Task<Uint8Array | undefined> {
		if (part === "manifest") return this.#manifests.get(film);
		const result = yield* this.#drive.get(fileOf(film, part, rendition));
		return result.ok && result.value instanceof Uint8Array ? result.value : undefined;
	}

	get #drive() {
		const [drive] = this.#ctx.drives;
		if (drive === undefined) throw new Error("origin: this node has no drive to keep films on");
		return drive;
	}

	inspect(): Inspection {
		return {
			films: this.#config.films,
			...this.#config.shape,
			renditions: this.#config.renditions,
			ready: this.#isReady,
			working: this.#inFlight,
			...this.#tally,
		};
	}
}

function manifestOf(film: string, { shape, renditions }: Pick<OriginConfig, "shape" | "renditions">): Manifest {
	const [original, ...poorer] = Array.from({ length: renditions }, (_, rendition): Rendition => {
		const segmentBytes = renditionBytes(shape, rendition);
		return {
			segmentBytes,
			checksums: Array.from({ length: shape.segments }, (_, segment) =>
				contentSum(contentFor(film, segment, segmentBytes)),
			),
		};
	});
	return { ...shape, ...required(original, "the original rendition"), poorer };
}

export const originDefinition: ServiceDefinition = {
	name: originServiceName,
	version: 1,
	names: [requestMessage, readSpan],
	// The caches publish their facts only for content that changes.
	optionalNames: (config) =>
		(asMap(config).changeEvery ?? null) === null ? [] : [changeTimer, versionPublished, versionCached, versionServed],
	errorReplies: httpErrorReplies,
	settings,
	needs: { needsDrive: true, isPassive: true, answers: [{ message: requestMessage }] },
	configure,
	// If a crash removes a film from the disk, it is computed again at the next start.
	outputCommit: false,
	start(ctx, config: OriginConfig): Service {
		const origin = new Origin(ctx, config);
		return {
			boot: () => origin.boot(),
			on: { [requestMessage]: (message: Message<HttpRequest>) => origin.serve(message) },
			inspect: () => origin.inspect(),
		};
	},
};
