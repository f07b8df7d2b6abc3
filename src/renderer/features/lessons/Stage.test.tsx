import { expect, test, vi } from "vitest";
import { lessonViews } from "../../../application/lesson/views.ts";
import { viewsByName } from "../../views/registry.ts";

vi.mock("uplot", () => ({ default: {} }));
vi.hoisted(() => vi.stubGlobal("matchMedia", () => new EventTarget()));

test("the parser accepts exactly the views that the page can draw", () => {
	const registered = [...viewsByName].flatMap(([name, { services, LessonDrawing, lessonCaptions }]) =>
		(LessonDrawing ?? lessonCaptions) ? [name, ...services] : services,
	);
	expect(new Set(lessonViews)).toEqual(new Set(["topology", "timeline", ...registered]));
});

test("no view has both a lesson drawing and captions", () => {
	expect(
		[...viewsByName].filter(([, view]) => view.LessonDrawing && view.lessonCaptions).map(([name]) => name),
	).toEqual([]);
});
