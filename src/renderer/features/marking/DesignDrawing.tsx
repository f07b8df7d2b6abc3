/** The drawing of a student's design, which the lab service makes from its text. */
import { type ReactElement, useEffect, useState } from "react";
import type { CallRequest } from "../../../contract/calls.ts";
import { useActiveTheme } from "../../drawing/use-theme.ts";
import { useApp } from "../../parts/context.ts";
import { reportRejection } from "../../state/ignore-rejection.ts";
import { strings } from "../../strings.ts";
import { svgUrl } from "../run/export/png.ts";

type DesignDrawingProps = Omit<CallRequest<"marking.drawDesign">, "theme">;

export function DesignDrawing({ assignment, question, design }: DesignDrawingProps): ReactElement | null {
	const { client } = useApp();
	const theme = useActiveTheme();
	const [svg, setSvg] = useState<string | null>(null);
	useEffect(() => {
		const controller = new AbortController();
		const { signal } = controller;
		client
			.call("marking.drawDesign", { assignment, question, design, theme }, { signal })
			.then((reply) => setSvg(reply.svg), reportRejection);
		return () => controller.abort();
	}, [client, assignment, question, design, theme]);
	return svg === null ? null : <img className="design-drawing" src={svgUrl(svg)} alt={strings.marking.designDrawing} />;
}
