/** The window's shared frame scheduler. */
import { FrameScheduler } from "./frame-scheduler.ts";

export const frameScheduler = new FrameScheduler({
	request: (step) => requestAnimationFrame(step),
	cancel: (id) => cancelAnimationFrame(id),
});
