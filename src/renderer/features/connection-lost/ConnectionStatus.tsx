/** Says that the page is reconnecting. The screen stays as it is, with everything that was typed. */
import { LoaderCircle } from "lucide-react";
import { type ReactElement, useState } from "react";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { UnsavedWork } from "./ConnectionLostScreen.tsx";

const labels = strings.reconnection;

export function ConnectionStatus(): ReactElement | null {
	const reachability = useStore(useApp().store, (state) => state.reachability);
	if (reachability === "connected") return null;
	if (reachability === "unreachable") return <Unreachable />;
	return (
		<div className="connection-status is-delayed" role="status">
			<p className="notice">
				<LoaderCircle size={18} className="turning" aria-hidden="true" /> {labels.trying}
			</p>
		</div>
	);
}

/** The dialog can be closed, so that the user can copy text from the screen behind it. */
function Unreachable(): ReactElement {
	const app = useApp();
	const [isOpen, setOpen] = useState(true);
	if (isOpen)
		return (
			<Dialog title={strings.app.connectionLost} onClose={() => setOpen(false)} ignoresBackdrop>
				<p>{labels.unreachable}</p>
				<UnsavedWork app={app} />
			</Dialog>
		);
	return (
		<div className="connection-status" role="status">
			<p className="notice warning">
				{labels.notSaving}
				<button type="button" className="button" onClick={() => setOpen(true)}>
					{labels.details}
				</button>
			</p>
		</div>
	);
}
