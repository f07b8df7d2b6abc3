/** A button with a dropdown menu: headings, key hints, check marks and submenus. */
import * as Dropdown from "@radix-ui/react-dropdown-menu";
import { Check, ChevronDown, ChevronRight } from "lucide-react";
import { Fragment, type ReactElement, type ReactNode, useRef } from "react";
import { formatShortcut } from "../strings/key-names.ts";
import { focusWorkplace, isFocusLost } from "./focus.ts";

interface MenuProps {
	/** Content of the button. */
	readonly button: ReactNode;
	/** Accessible name of the button, if its content does not say what the menu is for. */
	readonly label?: string;
	readonly className?: string;
	readonly side?: "top" | "right" | "bottom";
	readonly align?: "start" | "end";
	readonly hasChevron?: boolean;
	/** The items. Mounted only while the menu is open. */
	readonly children: ReactNode;
}

export function Menu(props: MenuProps): ReactElement {
	const { button, label, className = "button quiet", side = "bottom", align = "end", hasChevron = true } = props;
	const isUsingPointer = useRef(false);
	const restoreFocus = (event: Event): void => {
		// An item that has moved the focus, to a dialog for example, keeps it there.
		if (!isFocusLost()) event.preventDefault();
		else if (isUsingPointer.current) {
			// On the button, Space would open the menu again instead of toggling playback.
			event.preventDefault();
			focusWorkplace();
		}
	};
	return (
		<Dropdown.Root modal={false}>
			<Dropdown.Trigger className={className} aria-label={label}>
				{button}
				{hasChevron && <ChevronDown className="menu-chevron" aria-hidden="true" />}
			</Dropdown.Trigger>
			<Dropdown.Portal>
				<Dropdown.Content
					className="menu"
					side={side}
					align={align}
					sideOffset={4}
					collisionPadding={8}
					onPointerUpCapture={() => {
						isUsingPointer.current = true;
					}}
					onKeyDownCapture={() => {
						isUsingPointer.current = false;
					}}
					onCloseAutoFocus={restoreFocus}
				>
					{props.children}
				</Dropdown.Content>
			</Dropdown.Portal>
		</Dropdown.Root>
	);
}

export function MenuHeading({ children }: { readonly children: ReactNode }): ReactElement {
	return <Dropdown.Label className="menu-heading">{children}</Dropdown.Label>;
}

export function MenuNote({ children }: { readonly children: ReactNode }): ReactElement {
	return <Dropdown.Label className="menu-note soft">{children}</Dropdown.Label>;
}

export function MenuLine(): ReactElement {
	return <Dropdown.Separator className="menu-line" />;
}

interface RowProps {
	readonly label: string;
	readonly icon?: ReactNode;
	/** At the end of the row. */
	readonly detail?: string | undefined;
	/** The pointer focuses a row too. */
	readonly onFocus?: () => void;
}

interface MenuItemProps extends RowProps {
	/** The key that does the same. */
	readonly shortcut?: string | undefined;
	/** Makes the item one of several alternatives. */
	readonly isChosen?: boolean;
	/** Makes the item a switch. */
	readonly isOn?: boolean;
	/** Says what the item is for, below its label. */
	readonly hint?: string;
	/** A disabled item stays focusable and shows its reason; selecting it does nothing. */
	readonly disabledReason?: string | undefined;
	readonly onSelect: () => void;
}

export function MenuItem(props: MenuItemProps): ReactElement {
	const { label, icon, detail, onFocus, shortcut, isChosen, isOn, hint, disabledReason, onSelect } = props;
	const isChecked = isChosen ?? isOn;
	const checkRole = isChosen === undefined ? "menuitemcheckbox" : "menuitemradio";
	return (
		<Dropdown.Item
			className="menu-item"
			onFocus={onFocus}
			role={isChecked === undefined ? "menuitem" : checkRole}
			aria-checked={isChecked}
			aria-disabled={disabledReason !== undefined}
			aria-keyshortcuts={shortcut}
			aria-description={hint}
			onSelect={(event) => (disabledReason === undefined ? onSelect() : event.preventDefault())}
		>
			{icon}
			<span>
				{label}
				{hint !== undefined && (
					<small className="menu-why soft" aria-hidden="true">
						{hint}
					</small>
				)}
				{disabledReason !== undefined && <small className="menu-why">{disabledReason}</small>}
			</span>
			{detail !== undefined && <span className="menu-more">{detail}</span>}
			{isChecked === true && <Check className="menu-more" aria-hidden="true" />}
			{shortcut !== undefined && disabledReason === undefined && (
				<span className="menu-more" aria-hidden="true">
					<kbd>{formatShortcut(shortcut)}</kbd>
				</span>
			)}
		</Dropdown.Item>
	);
}

interface SubmenuProps extends RowProps {
	readonly children: ReactNode;
}

export function Submenu({ label, icon, detail, onFocus, children }: SubmenuProps): ReactElement {
	return (
		<Dropdown.Sub>
			<Dropdown.SubTrigger className="menu-item" onFocus={onFocus}>
				{icon}
				{label}
				{detail !== undefined && <span className="menu-more">{detail}</span>}
				<ChevronRight className="menu-more" aria-hidden="true" />
			</Dropdown.SubTrigger>
			<Dropdown.Portal>
				<Dropdown.SubContent className="menu" collisionPadding={8}>
					{children}
				</Dropdown.SubContent>
			</Dropdown.Portal>
		</Dropdown.Sub>
	);
}

export type MenuEntry = MenuItemProps | { readonly label: string; readonly entries: MenuSections };

/** A menu as data. A line divides the sections. */
export type MenuSections = readonly (readonly MenuEntry[])[];

export function MenuEntries({ entries }: { readonly entries: MenuSections }): readonly ReactElement[] {
	return entries
		.filter((section) => section.length > 0)
		.map((section, index) => (
			// biome-ignore lint/suspicious/noArrayIndexKey: the sections of a menu keep their order
			<Fragment key={index}>
				{index > 0 && <MenuLine />}
				{section.map((entry) =>
					"entries" in entry ? (
						<Submenu key={entry.label} label={entry.label}>
							<MenuEntries entries={entry.entries} />
						</Submenu>
					) : (
						<MenuItem key={entry.label} {...entry} />
					),
				)}
			</Fragment>
		));
}
