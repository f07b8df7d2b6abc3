/** The shared drawing, with the nodes hidden that released lessons expect `view=carts` to leave out. */
import { type ReactElement, useMemo, useState } from "react";
import { listBystanders } from "../../../os/carts/view/lesson.ts";
import { captionsOfView } from "../../../os/profiles.ts";
import { required } from "../../../shared/errors.ts";
import { CaptionedDrawing } from "../drawing/CaptionedDrawing.tsx";
import { SummarisedDrawing } from "../drawing/SummarisedDrawing.tsx";
import type { DrawingProps } from "../service-view.ts";

export function CartsDrawing(props: DrawingProps): ReactElement {
	const { plan } = props.run;
	const hide = useMemo(() => [...props.hide, ...listBystanders(plan)], [props.hide, plan]);
	const [legendList, setLegendList] = useState<HTMLElement | null>(null);
	const source = required(captionsOfView("carts"), "the shop's captions");
	return (
		<SummarisedDrawing summary={null} legend={<ul ref={setLegendList} className="lesson-legend" />}>
			<CaptionedDrawing {...props} hide={hide} legendList={legendList} source={source} />
		</SummarisedDrawing>
	);
}
