/** Paints the story of a run as the window does, without a browser. */

import type { Size } from "../../../src/drawing/geometry/boxes.ts";
import { palettes } from "../../../src/drawing/palette.ts";
import { SvgSurface } from "../../../src/drawing/svg-surface.ts";
import { offSparesIn } from "../../../src/drawing/topology/spare-tiles.ts";
import { paintStory, type StoryPicture } from "../../../src/drawing/topology/story/story-painter.ts";
import { describeScene } from "../../../src/drawing/topology/topology-scene.ts";
import { readUs, recordAtWord } from "../../../src/shared/events/event-record.ts";
import { noNodeRoles } from "../../../src/shared/projection/node-roles.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import type { ToldRun } from "../runs/told-run.ts";
import { layOutRun } from "./flow-picture.ts";

export function drawStory({ plan, events }: ToldRun, picture: StoryPicture, size: Size) {
	const projection = new Projection(plan);
	for (const { words, index } of events)
		if (readUs(words, recordAtWord) <= picture.story.atUs) projection.apply(words, 0, index);
	const view = projection.snapshot();
	const whole = layOutRun(plan, size, { offSpares: offSparesIn(view) });
	const layout = whole.withPartition(view.partition);
	const scene = describeScene({ plan, view, nodeRoles: noNodeRoles, skewsUs: [] });
	const surface = new SvgSurface("story");
	const placed = paintStory({ surface, palette: palettes.light, layout }, scene, picture);
	return { layout, scene, placed, markup: surface.take() };
}
