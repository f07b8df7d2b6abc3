/** One of a lesson's pictures, or its description if the lesson does not carry it. Never loads an address. */
import { createContext, type ReactNode, useContext } from "react";
import { pictureNameOf } from "../../application/lesson/picture-paths.ts";
import type { Pictures } from "../../application/lesson/pictures.ts";

/** The pictures of the lesson whose texts are displayed. */
export const PicturesContext = createContext<Pictures | undefined>(undefined);

interface LessonPictureProps {
	readonly description: string;
	readonly address: string;
}

export function LessonPicture({ description, address }: LessonPictureProps): ReactNode {
	const url = useContext(PicturesContext)?.[pictureNameOf(address) ?? ""];
	// A dragged picture would be dropped on the window as a file to open.
	return url === undefined ? (
		description
	) : (
		<img className="text-picture" src={url} alt={description} draggable={false} />
	);
}
