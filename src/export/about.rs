//! Words about Porthole itself and the software that it contains; the terminal program says them, too.

use crate::base::i18n::{Phrase, Text};
use crate::{phrase, text};

/// Heading, and the button that leads to it.
pub const HEADING: Text = text!("About Porthole", "关于 Porthole");
/// At the end of the first screen, the way there.
pub const LICENCES: Text = text!("About Porthole and its licences", "关于 Porthole 及许可证");
/// What it is.
pub const WHAT: Text = text!(
    "Porthole reads kubectl output and shows what is wrong with a Kubernetes cluster, why, and what to do next. It sends nothing anywhere.",
    "Porthole 读取 kubectl 的输出，指出 Kubernetes 集群哪里出了问题、原因是什么，以及接下来该做什么。它不会向任何地方发送数据。",
);
/// Heading of the notices.
pub const OTHERS: Text = text!("Third-party licences", "第三方许可证");
/// Before the notices.
pub const OTHERS_WHY: Text =
    text!("Porthole contains the following open-source software.", "Porthole 包含以下开源软件。许可证与版权声明保留英文原文。");

/// Its version and its own licence.
pub fn version() -> Phrase {
    phrase!(
        "Version {version}. Copyright © 2026 The Porthole authors. Licensed under MIT or Apache-2.0, at your option.",
        "版本 {version}。版权所有 © 2026 The Porthole authors。以 MIT 或 Apache-2.0 许可证授权，可任选其一。",
        version = env!("CARGO_PKG_VERSION"),
    )
}
