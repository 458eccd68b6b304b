//! The page that is installed with the program, and the browser that opens a copy of it.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, fs, thread};

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_read::ingest::link_format::Payload;
use porthole_read::ingest::link_format::saved_page::PAGE_SLOT;

use crate::environment::variable;

/// The places of the page, relative to the program's folder.
const PLACES: [&str; 2] = ["porthole.html", "../share/porthole/porthole.html"];
/// The program that opens a file in its default application.
const OPENER: &str = cfg_select! {
    target_os = "macos" => "open",
    windows => "explorer.exe",
    _ => "xdg-open",
};
/// How long to watch for the opener's failure. It may also keep running as long as the browser does.
const OPENER_CHECKS: u32 = 20;
const OPENER_PAUSE: Duration = Duration::from_millis(50);

pub(crate) struct Page {
    path: PathBuf,
    html: String,
}

impl Page {
    /// Reads the page that `PORTHOLE_PAGE` names, or the one that is installed with the program.
    pub(crate) fn find() -> Result<Self, Phrase> {
        let program = env::current_exe().and_then(fs::canonicalize).unwrap_or_default();
        let places =
            variable("PORTHOLE_PAGE").map_or_else(|| PLACES.map(|it| program.with_file_name(it)).to_vec(), |path| vec![path.into()]);
        let mut pages = places.into_iter().filter_map(|path| Some(Self { html: fs::read_to_string(&path).ok()?, path }));
        pages.find(|it| it.html.contains(&format!("{PAGE_SLOT}\""))).ok_or_else(|| {
            phrase!(
                "cannot find the page porthole.html; put it beside this program or set PORTHOLE_PAGE to its path, or save a .porthole file",
                "找不到页面 porthole.html；请把它放在本程序所在目录，或把 PORTHOLE_PAGE 设为它的路径，也可以改为保存 .porthole 文件"
            )
        })
    }

    pub(crate) fn is_at(&self, path: &Path) -> bool {
        fs::canonicalize(path).is_ok_and(|path| fs::canonicalize(&self.path).is_ok_and(|own| own == path))
    }

    /// The page with a payload, which is base64url and needs no escaping.
    pub(crate) fn with(&self, payload: &Payload) -> Vec<u8> {
        self.html.replacen(PAGE_SLOT, &format!("{PAGE_SLOT}{}", payload.link()), 1).into_bytes()
    }
}

/// Opens a file with `BROWSER` or the system's opener, and returns the message for the user.
pub(crate) fn open_in_browser(path: &Path) -> Phrase {
    let program = variable("BROWSER").unwrap_or_else(|| OsString::from(OPENER));
    let started = std::path::absolute(path)
        .and_then(|file| Command::new(program).arg(file).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).spawn());
    let has_opened = started.is_ok_and(|mut opener| {
        let exited = (0..OPENER_CHECKS).find_map(|_| {
            thread::sleep(OPENER_PAUSE);
            opener.try_wait().ok().flatten()
        });
        // explorer.exe exits with 1 even when it succeeds.
        cfg!(windows) || exited.is_none_or(|status| status.success())
    });
    if has_opened {
        phrase!("opened {path} in the browser", "已在浏览器中打开 {path}", path = path.display())
    } else {
        phrase!(
            "cannot start a browser; open {path} in one yourself, on any machine",
            "无法启动浏览器；请自行用浏览器打开 {path}，在任何机器上都可以",
            path = path.display()
        )
    }
}
