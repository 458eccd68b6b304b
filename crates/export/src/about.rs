//! The "About" texts, shared by the page and the terminal program.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};

/// The heading, and the label of the button that opens it.
pub const HEADING: Text = text!("About Porthole", "关于 Porthole");
/// The link at the bottom of the start screen.
pub const LICENCES: Text = text!("About Porthole and its licences", "关于 Porthole 及许可证");
pub const WHAT: Text = text!(
    "Porthole reads kubectl output and shows what is wrong with a Kubernetes cluster, why, and what to do next. It sends nothing anywhere.",
    "Porthole 读取 kubectl 的输出，指出 Kubernetes 集群哪里出了问题、原因是什么，以及接下来该做什么。它不会向任何地方发送数据。",
);
/// Heading of the notices.
pub const OTHERS: Text = text!("Third-party licences", "第三方许可证");
/// Before the notices.
pub const OTHERS_WHY: Text =
    text!("Porthole contains the following open-source software.", "Porthole 包含以下开源软件。许可证与版权声明保留英文原文。");

/// The version, copyright and licence.
pub fn version() -> Phrase {
    phrase!(
        "Version {version}. Copyright © 2026 The Porthole authors. Licensed under MIT or Apache-2.0, at your option.",
        "版本 {version}。版权所有 © 2026 The Porthole authors。以 MIT 或 Apache-2.0 许可证授权，可任选其一。",
        version = env!("CARGO_PKG_VERSION"),
    )
}
