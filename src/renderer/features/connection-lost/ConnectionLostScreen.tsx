/**
 * Says what is saved after the lab service has gone, and offers the rest. Must need neither the service nor a file
 * loaded on demand.
 */

import { Copy, Download } from "lucide-react";
import { type ReactElement, useId, useRef, useState } from "react";
import { encodeSource } from "../../../shared/text/python-encoding.ts";
import type { AppController } from "../../app/app-controller.ts";
import { Logo } from "../../parts/Logo.tsx";
import type { UnsavedItem } from "../../state/unsaved-work.ts";
import { strings } from "../../strings.ts";
import { listUnconfirmedCommands, listUnsavedWork } from "./unsaved-work.ts";
import "./connection-lost.css";

const labels = strings.unsavedWork;

export function ConnectionLostScreen({ app }: { readonly app: AppController }): ReactElement {
	return (
		<main className="splash">
			<Logo />
			<h1>{strings.app.connectionLost}</h1>
			<p>{app.state.disconnectReason}</p>
			<UnsavedWork app={app} />
			<button type="button" className="button" onClick={() => window.location.reload()}>
				{strings.app.reload}
			</button>
		</main>
	);
}

export function UnsavedWork({ app }: { readonly app: AppController }): ReactElement {
	const [items] = useState(() => [...listUnsavedWork(app), ...listUnconfirmedCommands(app)]);
	return (
		<>
			<div role="alert">
				{items.length > 0 && <h2 className="tone-bad">{labels.some}</h2>}
				<p>{items.length === 0 ? labels.none : labels.advice}</p>
			</div>
			{items.map((item, index) => (
				// biome-ignore lint/suspicious/noArrayIndexKey: the list never changes
				<Item key={index} {...item} />
			))}
		</>
	);
}

function download(text: string, path: string): void {
	const link = document.createElement("a");
	// Not revoked: the browser may read it long after the click.
	link.href = URL.createObjectURL(new Blob([encodeSource(text, path).slice()], { type: "application/octet-stream" }));
	link.download = path.split("/").at(-1) ?? "";
	link.click();
}

function Item({ place, name, text, fileName = labels.textFile }: UnsavedItem): ReactElement {
	const titleId = useId();
	const field = useRef<HTMLTextAreaElement>(null);
	const [copyStatus, setCopyStatus] = useState("");
	const copy = async (copied: string): Promise<void> => {
		try {
			await navigator.clipboard.writeText(copied);
			setCopyStatus(labels.copied);
		} catch {
			// Pages that another computer serves over HTTP have no clipboard.
			field.current?.select();
			setCopyStatus(labels.copyByKeys);
		}
	};
	return (
		<div className="unsaved-item">
			<h3 id={titleId}>{labels.item(place, name)}</h3>
			{text !== null && (
				<>
					<textarea
						ref={field}
						className="input mono"
						dir="auto"
						aria-labelledby={titleId}
						readOnly
						rows={Math.min(10, text.split("\n").length + 1)}
						value={text}
					/>
					<div>
						<button type="button" className="button" onClick={() => void copy(text)}>
							<Copy aria-hidden="true" /> {labels.copy}
						</button>
						<button type="button" className="button" onClick={() => download(text, fileName)}>
							<Download aria-hidden="true" /> {labels.download}
						</button>
						<span role="status">{copyStatus}</span>
					</div>
				</>
			)}
		</div>
	);
}
