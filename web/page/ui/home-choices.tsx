// The three choices with which home begins: the lab, the scenarios and the course.

import type { ComponentChildren } from "preact";
import type { Catalogue } from "../protocol.ts";
import { type TextId, text } from "../texts.ts";
import { Action } from "./action.tsx";
import { Jump, LessonLink } from "./home-links.tsx";
import { Icon, type IconName } from "./icon.tsx";

export function Choices({ next }: Partial<Pick<Catalogue, "next">>) {
  return (
    <ul class="ways">
      <Choice icon="bolt" purpose="labPurpose" link={<LessonLink name="lab">{text("lab")}</LessonLink>} />
      <Choice icon="file" purpose="scenariosPurpose" link={<Jump to="scenarios">{text("scenarios")}</Jump>} />
      <Choice icon="flag" purpose="coursePurpose" link={<Jump to="course">{text("course")}</Jump>}>
        {/* For a newcomer, no button stands out more than the lab. */}
        {next && <Action button={{ ...next.button, isMain: !next.isFirst }} icon="play" />}
      </Choice>
    </ul>
  );
}

interface ChoiceProps {
  icon: IconName;
  /** It covers the whole card. */
  link: ComponentChildren;
  purpose: TextId;
  children?: ComponentChildren;
}

function Choice({ icon, link, purpose, children }: ChoiceProps) {
  return (
    <li>
      <Icon name={icon} />
      <div>
        <h2>{link}</h2>
        <p>{text(purpose)}</p>
        {children}
      </div>
      <Icon name="right" />
    </li>
  );
}
