/** Replaces the names of an assignment's pictures, because a name such as `right.png` gives the answer away. Pure. */
import { utf8ToBytes } from "@noble/hashes/utils.js";
import type { Lesson } from "../lesson.ts";
import { withAddresses } from "./load-pictures.ts";
import { hashedName, storedNameOf } from "./picture-paths.ts";
import { pathsIn } from "./pictures.ts";

const isHidden = (name: string): boolean => /^picture-[0-9a-f]{12}\.\w+$/.test(name);

/** Depends only on the stored name, so that every edition has the same, and a key's source finds its pictures. */
export const hiddenNameOf = (name: string): string =>
	isHidden(name) ? name : hashedName(utf8ToBytes(name.normalize("NFC")), name);

/** A missing picture keeps its name, by which it is reported. */
export function withHiddenPictureNames(lesson: Lesson): Lesson {
	const { pictures, labs, ...texts } = lesson;
	if (pictures === undefined) return lesson;
	return {
		...withAddresses(texts, (name) => (name in pictures ? hiddenNameOf(name) : undefined)),
		...(labs && { labs }),
		pictures: Object.fromEntries(Object.entries(pictures).map(([name, url]) => [hiddenNameOf(name), url])),
	};
}

/** True for an assigned lesson of 0.8.0 or earlier. Its editions keep the names, which are part of its questions. */
export const showsPictureNames = ({ steps }: Lesson): boolean => !pathsIn(steps).map(storedNameOf).every(isHidden);
