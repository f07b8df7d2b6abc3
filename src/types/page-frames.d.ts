/** DOM functions used by the renderer's state modules, whose tests are compiled with Node's types only. */
declare function requestAnimationFrame(step: (nowMs: number) => void): number;
declare function cancelAnimationFrame(frame: number): void;
