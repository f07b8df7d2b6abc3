import { expect, test, vi } from "vitest";
import { lessonViews } from "../../shared/lesson/views.ts";
import type { ServiceView } from "../views/view.ts";
import { captionSourceFor } from "./drawing/caption-sources.ts";
import { serviceDrawings } from "./drawing/service-drawings.ts";

vi.mock("uplot", () => ({ default: {} }));
vi.hoisted(() => vi.stubGlobal("matchMedia", () => new EventTarget()));

test("the parser accepts exactly the views that the page can draw", () => {
	const services = Object.values(import.meta.glob<ServiceView>("../views/*/*.view.tsx", { eager: true, import: "view" })).flatMap((view) => view.services);
	const drawable = new Set(["topology", "timeline", ...serviceDrawings.keys(), ...services, ...lessonViews.filter((view) => captionSourceFor(view) !== null)]);
	expect(new Set(lessonViews)).toEqual(drawable);
});
