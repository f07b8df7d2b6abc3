/** The shared drawing, with the nodes hidden that released lessons expect `view=carts` to leave out. */
import { type ReactElement, useMemo } from "react";
import { listBystanders } from "../../../os/carts/view/lesson.ts";
import { captionsOfView } from "../../../os/profiles.ts";
import { required } from "../../../shared/errors.ts";
import { CaptionedDrawing } from "../drawing/CaptionedDrawing.tsx";
import type { DrawingProps } from "../service-view.ts";

export function CartsDrawing(props: DrawingProps): ReactElement {
	const { plan } = props.run;
	const hide = useMemo(() => [...props.hide, ...listBystanders(plan)], [props.hide, plan]);
	return <CaptionedDrawing {...props} hide={hide} source={required(captionsOfView("carts"), "the shop's captions")} />;
}
