/** The position in an open walkthrough, which is local to this tab. Pure. */
import type { ResolvedWalkthrough } from "../../../../application/lesson/walkthrough/resolve.ts";
import type { Moment, WalkthroughBlock } from "../../../../application/lesson/walkthrough/walkthrough.ts";

export interface Walk extends ResolvedWalkthrough {
	/** Of the block, in the action log. */
	readonly key: string;
	readonly block: WalkthroughBlock;
	/** Into `moments`. */
	readonly index: number;
}

export const walkTimeUs = ({ moments, index }: Walk): number => (moments[index] as Moment).atUs;

export const isAtLastMoment = ({ moments, index }: Walk): boolean => index === moments.length - 1;
