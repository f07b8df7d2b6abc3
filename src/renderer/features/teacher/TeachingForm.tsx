/** The form of a teacher's dialog whose submission can take minutes. */
import { createContext, type ReactElement, type ReactNode, use, useState } from "react";
import { useApp } from "../../parts/context.ts";
import { SeedTestProgress } from "../../parts/SeedTestProgress.tsx";

const BusyContext = createContext(false);

interface TeachingFormProps {
	readonly children: ReactNode;
	/** @param isOpen tells whether the dialog that was submitted is still open */
	submit(isOpen: () => boolean): Promise<unknown>;
}

/** Ignores a second submission while the first runs. */
export function TeachingForm({ children, submit }: TeachingFormProps): ReactElement {
	const app = useApp();
	const [isBusy, setBusy] = useState(false);
	const run = async (): Promise<void> => {
		const { dialog } = app.state;
		const isOpen = (): boolean => app.state.dialog === dialog;
		setBusy(true);
		// Clears the error of the previous attempt.
		app.openDialog(dialog);
		await submit(isOpen).catch((error: unknown) => app.fail(error, { isOfDialog: isOpen() }));
		setBusy(false);
	};
	return (
		<form
			className="learner-form teaching-form"
			onSubmit={(event) => {
				event.preventDefault();
				if (!isBusy) void run();
			}}
		>
			<BusyContext value={isBusy}>{children}</BusyContext>
		</form>
	);
}

interface SubmitBarProps {
	readonly label: string;
	readonly isReady?: boolean;
	readonly children?: ReactNode;
}

export function SubmitBar({ label, isReady = true, children }: SubmitBarProps): ReactElement {
	const isBusy = use(BusyContext);
	return (
		<div className="dialog-foot">
			<SeedTestProgress />
			{!isBusy && children}
			<button type="submit" className="button primary" aria-disabled={!isReady || isBusy}>
				{label}
			</button>
		</div>
	);
}
