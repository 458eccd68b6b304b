//! User-facing text for the stages of an incident.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_explain::incident::State;

/// The name of a state, for screen readers.
pub(crate) const fn state(state: State) -> Text {
    match state {
        State::Done => text!("done", "完成"),
        State::Failed => text!("failed", "失败"),
        State::Look => text!("needs attention", "需要留意"),
        State::Waits => text!("not reached", "未到达"),
        State::NotShown => text!("not shown", "未展示"),
    }
}
