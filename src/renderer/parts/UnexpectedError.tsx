/** Error boundary: when rendering throws, logs the error and shows where the log is. */
import { Component, type ReactNode, useEffect, useState } from "react";
import type { AppController } from "../app/app-controller.ts";
import { strings } from "../strings.ts";
import { Logo } from "./Logo.tsx";

interface Props {
	readonly app: AppController;
	readonly children: ReactNode;
}

export class UnexpectedError extends Component<Props, { readonly error: unknown }> {
	override state = { error: undefined };

	static getDerivedStateFromError(error: unknown): { readonly error: unknown } {
		return { error };
	}

	override render(): ReactNode {
		const { app, children } = this.props;
		return this.state.error === undefined ? children : <ErrorScreen app={app} error={this.state.error} />;
	}
}

function ErrorScreen({ app, error }: { readonly app: AppController; readonly error: unknown }): ReactNode {
	const [advice, setAdvice] = useState("");
	useEffect(() => {
		void app.messages.report(error).then(setAdvice);
	}, [app, error]);
	return (
		<main className="splash" role="alert">
			<Logo />
			<h1>{strings.errors.unknown}</h1>
			<p>{strings.errors.reloadAdvice}</p>
			<p>{advice}</p>
			<button type="button" className="button" onClick={() => window.location.reload()}>
				{strings.app.reload}
			</button>
		</main>
	);
}
