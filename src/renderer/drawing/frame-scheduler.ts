/**
 * The animation loop shared by all drawings of a window. Every drawing gets a cheap update in each frame. Expensive
 * repaints run round-robin, one per frame, and skip a frame in which new run state arrived, because the page renders in
 * that frame. Independent of what is drawn.
 */

export interface Drawing {
	/** Cheap per-frame update. @returns true if new run state arrived since the last frame */
	update(nowMs: number): boolean;
	/** Whether a repaint is needed. `now` bypasses the round-robin, for direct manipulation. */
	repaintUrgency(): "now" | "soon" | false;
	paint(nowMs: number): void;
}

/** Abstraction of `requestAnimationFrame`. */
export interface FrameSource {
	request(step: (nowMs: number) => void): number;
	cancel(id: number): void;
}

export class FrameScheduler {
	readonly #frames: FrameSource;
	readonly #drawings: Drawing[] = [];
	#requestId: number | null = null;
	#nextIndex = 0;
	#hasSkipped = false;

	constructor(frames: FrameSource) {
		this.#frames = frames;
	}

	/** @returns a function that unregisters the drawing */
	register(drawing: Drawing): () => void {
		this.#drawings.push(drawing);
		if (this.#requestId === null) this.#requestId = this.#frames.request(this.#onFrame);
		return () => {
			const index = this.#drawings.indexOf(drawing);
			if (index >= 0) this.#drawings.splice(index, 1);
			if (this.#drawings.length > 0 || this.#requestId === null) return;
			this.#frames.cancel(this.#requestId);
			this.#requestId = null;
		};
	}

	#onFrame = (nowMs: number): void => {
		this.#requestId = this.#frames.request(this.#onFrame);
		let hasNewState = false;
		for (const drawing of this.#drawings) hasNewState = drawing.update(nowMs) || hasNewState;
		for (const drawing of this.#drawings) if (drawing.repaintUrgency() === "now") drawing.paint(nowMs);
		// Skip at most one frame, or new state in every frame would starve painting.
		this.#hasSkipped = hasNewState && !this.#hasSkipped;
		if (!this.#hasSkipped) this.#paintNext(nowMs);
	};

	#paintNext(nowMs: number): void {
		const count = this.#drawings.length;
		for (let i = 0; i < count; i++) {
			const index = (this.#nextIndex + i) % count;
			const drawing = this.#drawings[index] as Drawing;
			if (drawing.repaintUrgency() === false) continue;
			drawing.paint(nowMs);
			this.#nextIndex = index + 1;
			return;
		}
	}
}
