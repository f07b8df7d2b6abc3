/** One of a lesson's pictures, or its description if the lesson does not carry it. Never loads an address. */
import { createContext, type ReactNode, type SyntheticEvent, useContext, useRef, useState } from "react";
import { pictureNameOf } from "../../teaching/lesson/pictures/picture-paths.ts";
import type { Pictures } from "../../teaching/lesson/pictures/pictures.ts";
import { strings } from "../strings.ts";
import { Dialog } from "./Dialog.tsx";

/** The pictures of the lesson whose texts are displayed. */
export const PicturesContext = createContext<Pictures | undefined>(undefined);

interface LessonPictureProps {
	readonly description: string;
	readonly address: string;
	/** A click then follows the link instead of enlarging the picture. */
	readonly isInLink: boolean;
}

/** A tall picture scrolls in the dialog rather than growing by less than this factor. */
const enlargementMin = 1.5;

/** Fills the dialog in markdown.css. */
function enlargedWidth({ naturalWidth, naturalHeight, width, height }: HTMLImageElement): string {
	const ratio = naturalWidth / naturalHeight;
	return `max(var(--free-height) * ${ratio}, ${enlargementMin * Math.min(width, height * ratio)}px)`;
}

/** React events bubble out of a portal, and would trigger the shortcuts of the text around the picture. */
const stopPropagation = (event: SyntheticEvent): void => event.stopPropagation();

export function LessonPicture({ description, address, isInLink }: LessonPictureProps): ReactNode {
	const url = useContext(PicturesContext)?.[pictureNameOf(address) ?? ""];
	const button = useRef<HTMLButtonElement>(null);
	const image = useRef<HTMLImageElement>(null);
	const [enlarged, setEnlarged] = useState<{ readonly url: string; readonly width: string } | null>(null);
	if (url === undefined) return description;
	// A dragged picture would be dropped on the window as a file to open.
	const picture = <img ref={image} className="text-picture" src={url} alt={description} draggable={false} />;
	if (isInLink) return picture;
	return (
		<>
			<button
				ref={button}
				type="button"
				className="picture-button"
				title={strings.app.enlargePicture}
				aria-haspopup="dialog"
				onClick={() => setEnlarged(image.current && { url, width: enlargedWidth(image.current) })}
			>
				{picture}
			</button>
			{enlarged?.url === url && (
				// biome-ignore lint/a11y/noStaticElementInteractions: it only stops the propagation of the dialog's events
				<span hidden onClick={stopPropagation} onKeyDown={stopPropagation}>
					<Dialog
						title={description || strings.app.picture}
						className="picture-dialog"
						opener={button}
						onClose={() => setEnlarged(null)}
					>
						<img className="text-picture" src={url} alt="" draggable={false} style={{ inlineSize: enlarged.width }} />
					</Dialog>
				</span>
			)}
		</>
	);
}
