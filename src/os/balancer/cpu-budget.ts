/**
 * Admission control for one server. It limits the CPU time of requests, so that the utilisation stays below
 * `maxUtilisation` in every window of one second.
 *
 * Each request reserves the mean CPU time of earlier requests. The answer contains the true CPU time, and the
 * difference is corrected. Health checks count too. There are two limits:
 *
 * 1. The token bucket. Its rate is lower than `maxUtilisation`, because other things can increase the load of a window:
 *    the burst that the bucket allows; the largest recent request, since an estimate can be wrong by this much; and
 *    requests from before the window, which waited in the server's queue or were delayed by jitter:
 *
 *        rate * (second + (burst + largest) / cores + jitter) + burst + largest <= maxUtilisation * cores * second
 *
 * 2. The requests in transit. A server that stops answering gets requests with at most `inFlightUs` of CPU time.
 *
 * It cannot limit a single request that needs more than the whole window, or load from other sources. Pure; times are
 * those of the balancer's own clock.
 */
import { usPerSecond } from "../../shared/units.ts";
import { CostEstimate } from "./cost-estimate.ts";
import type { SlowStart } from "./slow-start.ts";
import { TokenBucket } from "./token-bucket.ts";

export interface CpuBudgetOptions {
	/** 0 to 1; undefined: no limit. */
	readonly maxUtilisation: number | undefined;
	/** CPU time per core that can be admitted at once. */
	readonly burstUs: number;
	/** Expected variation of the latency to the servers. */
	readonly jitterUs: number;
	/** CPU time per core that can be sent without an answer. */
	readonly inFlightUs: number;
	/** Estimated CPU time of a request before the first answer. */
	readonly expectedWorkUs: number;
}

/** This part of the allowed utilisation is always used, however large the requests are. */
const rateFloorShare = 0.05;
/** The rate is computed again when the largest cost has changed by this part. */
const recomputeShare = 0.05;

export class CpuBudget {
	readonly #options: CpuBudgetOptions;
	readonly #bucket: TokenBucket;
	readonly #cost: CostEstimate;
	#cores = 1;
	#inFlightUs = 0;
	/** Largest cost when the present rate was computed. */
	#sizedForUs = 0;

	constructor(options: CpuBudgetOptions, slowStart: SlowStart) {
		this.#options = options;
		this.#bucket = new TokenBucket(slowStart);
		this.#cost = new CostEstimate(options.expectedWorkUs);
	}

	/** A new server: the bucket starts at 0. */
	open(nowUs: number, cores: number): void {
		this.#cores = cores;
		this.#resize(nowUs);
	}

	admits(nowUs: number): boolean {
		if (this.#options.maxUtilisation === undefined) return true;
		if (!this.#hasCapacityInTransit()) return false;
		return this.#bucket.levelUs(nowUs) >= this.#neededUs();
	}

	/**
	 * Takes the tokens before the request is sent. If only answers were charged, any number of requests could pass before
	 * the first answer.
	 * @returns the reserved time, for `settle` or `abandon`
	 */
	reserve(nowUs: number): number {
		const reservedUs = Math.round(this.#cost.meanUs);
		this.#inFlightUs += reservedUs;
		this.#bucket.take(nowUs, reservedUs, this.#debtMaxUs());
		return reservedUs;
	}

	/** The answer arrived with the true cost. */
	settle(nowUs: number, reservedUs: number, trueUs: number): void {
		this.#inFlightUs -= reservedUs;
		this.#bucket.take(nowUs, trueUs - reservedUs, this.#debtMaxUs());
		this.#cost.learn(trueUs);
		const driftUs = Math.abs(this.#cost.largestUs - this.#sizedForUs);
		if (driftUs > this.#sizedForUs * recomputeShare) this.#resize(nowUs);
	}

	/**
	 * No answer will arrive. The tokens stay spent, because the request may have been executed: a refund would send more
	 * work to a server that is already too slow to answer.
	 */
	abandon(reservedUs: number): void {
		this.#inFlightUs -= reservedUs;
	}

	/** Work without a reservation, such as a health check. */
	charge(nowUs: number, costUs: number): void {
		this.#bucket.take(nowUs, costUs, this.#debtMaxUs());
	}

	/** Time until the bucket admits a request again; Infinity if an answer must arrive first. */
	waitUs(nowUs: number): number {
		if (this.#options.maxUtilisation === undefined) return 0;
		if (!this.#hasCapacityInTransit()) return Number.POSITIVE_INFINITY;
		return this.#bucket.waitUs(nowUs, this.#neededUs());
	}

	/** Highest long-run utilisation of the server. */
	get sustainedUtilisation(): number {
		return this.#bucket.rate / this.#cores;
	}

	get expectedUs(): number {
		return this.#cost.meanUs;
	}

	get largestUs(): number {
		return this.#cost.largestUs;
	}

	get cores(): number {
		return this.#cores;
	}

	get inFlightUs(): number {
		return this.#inFlightUs;
	}

	tokensUs(nowUs: number): number {
		return this.#bucket.levelUs(nowUs);
	}

	/**
	 * Limits unanswered work. The bucket alone would keep sending requests to a crashed server until the health checks
	 * notice. An idle server accepts every request, or one above the limit could never be sent.
	 */
	#hasCapacityInTransit(): boolean {
		return this.#inFlightUs === 0 || this.#inFlightUs + this.#cost.meanUs <= this.#options.inFlightUs * this.#cores;
	}

	/** A full bucket admits a request larger than the burst; the level is then negative. */
	#neededUs(): number {
		return Math.min(this.#cost.meanUs, this.#bucket.capacityUs);
	}

	/** One second: a wrong cost in an answer cannot exclude a server for long. */
	#debtMaxUs(): number {
		return this.#bucket.rate * usPerSecond;
	}

	#resize(nowUs: number): void {
		this.#sizedForUs = this.#cost.largestUs;
		const capacityUs = this.#options.burstUs * this.#cores;
		this.#bucket.resize(nowUs, {
			rate: sustainableRate(this.#options, { cores: this.#cores, largestUs: this.#sizedForUs }),
			capacityUs,
		});
	}
}

/** The rate of CPU time for a server, per microsecond. Solves the inequality in the header for the rate. */
export function sustainableRate(
	options: CpuBudgetOptions,
	{ cores, largestUs }: { readonly cores: number; readonly largestUs: number },
): number {
	const allowed = (options.maxUtilisation ?? 1) * cores;
	const roomUs = options.burstUs * cores + largestUs;
	const stretchedUs = usPerSecond + roomUs / cores + options.jitterUs;
	return Math.max(allowed * rateFloorShare, (allowed * usPerSecond - roomUs) / stretchedUs);
}
