import { expect, test, vi } from "vitest";
import { lessonViews } from "../../../application/lesson/views.ts";
import { captionsByName, viewsByName } from "../../views/registry.ts";

vi.mock("uplot", () => ({ default: {} }));
vi.hoisted(() => vi.stubGlobal("matchMedia", () => new EventTarget()));

test("the parser accepts exactly the views that the page can draw", () => {
	const registered = [...viewsByName].flatMap(([name, { services, LessonDrawing }]) =>
		(LessonDrawing ?? captionsByName.get(name)?.readForLesson) ? [name, ...services] : services,
	);
	expect(new Set(lessonViews)).toEqual(new Set(["topology", "timeline", "processes", ...registered]));
});
