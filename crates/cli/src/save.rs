//! `--save` and `--open`: writes the masked input as text, as a `.porthole` file, or inside a copy of the page.

mod page;

use std::fs::{self, OpenOptions};
use std::hash::{BuildHasher, RandomState};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_read::ingest::link_format::Payload;
use porthole_session::Session;
use porthole_session::report::Report;
use porthole_share::cover::Cover;
use porthole_share::outgoing::contents::Scope;

use self::page::{Page, open_in_browser};
use crate::options::Options;
use crate::output::notice;
use crate::share;

/// What a file contains, by its extension.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Content {
    Page,
    Shared,
    Text,
}

impl Content {
    pub(crate) fn of(path: &Path) -> Self {
        match path.extension().map(|it| it.to_string_lossy().to_lowercase()).as_deref() {
            Some("html" | "htm") => Self::Page,
            Some("porthole") => Self::Shared,
            _ => Self::Text,
        }
    }
}

/// Refuses files that cannot be written, before any time is spent on the input.
pub(crate) fn check(options: &Options) -> Result<(), Phrase> {
    for path in &options.saves {
        if path.is_dir() || path.parent().is_some_and(|folder| !folder.as_os_str().is_empty() && !folder.is_dir()) {
            return Err(phrase!(
                "--save expects a file in an existing folder, not {path}",
                "--save 的取值是已有目录中的文件，而不是 {path}",
                path = path.display()
            ));
        }
        if Content::of(path) == Content::Page && Page::find()?.is_at(path) {
            return Err(phrase!(
                "{path} is Porthole's own page; choose another name",
                "{path} 是 Porthole 自带的页面；请换一个文件名",
                path = path.display()
            ));
        }
    }
    Ok(())
}

/// Like [`check`], for the commands that read files. Several files joined into one text would lose what their names show.
pub(crate) fn check_shared(options: &Options) -> Result<(), Phrase> {
    if options.saves.iter().any(|path| Content::of(path) == Content::Text) {
        let problem = phrase!("--save expects a name that ends in .html or .porthole", "--save 的文件名须以 .html 或 .porthole 结尾");
        return Err(options.usage_error(&problem));
    }
    check(options)
}

/// Writes the files of `--save`. `--open` opens the saved page, or else a page of its own.
pub(crate) fn write(session: &Session, report: &Report, options: &Options) -> Result<(), Phrase> {
    let (texts, shared): (Vec<_>, Vec<_>) = options.saves.iter().partition(|path| Content::of(path) == Content::Text);
    for path in texts {
        write_file(path, session.masked_texts().concat().as_bytes())?;
        let saved = phrase!(
            "saved {path}; only recognised secrets are masked, so review it before you share it",
            "已保存 {path}；只对能识别的敏感信息做了脱敏，分享前请检查",
            path = path.display()
        );
        notice(&saved, options.lang);
    }
    if !shared.is_empty() && report.understood() {
        let payload = fitting(share::payload(session, report, options, false)?)?;
        for path in &shared {
            write_file(path, &if Content::of(path) == Content::Page { Page::find()?.with(&payload) } else { payload.file() })?;
            notice(&phrase!("saved {path}", "已保存 {path}", path = path.display()), options.lang);
        }
    }
    if !options.open || !report.understood() {
        return Ok(());
    }
    let Some(saved) = shared.iter().find(|path| Content::of(path) == Content::Page) else { return open(session, report, options) };
    notice(&open_in_browser(saved), options.lang);
    Ok(())
}

/// Opens the whole masked text, so that the user can read every log.
fn open(session: &Session, report: &Report, options: &Options) -> Result<(), Phrase> {
    let mut payload = fitting(share::outgoing(session, report, &Scope::Everything.into())?.payload().clone())?;
    payload.notes += &Cover { is_private: true, ..Cover::default() }.to_text();
    let page = Page::find();
    let path = private_folder()?.join(if page.is_ok() { "not-for-sharing.html" } else { "not-for-sharing.porthole" });
    write_file(&path, &page.as_ref().map_or_else(|_| payload.file(), |page| page.with(&payload)))?;
    notice(&if page.is_ok() { open_in_browser(&path) } else { how_to_open(&path) }, options.lang);
    let warning = phrase!(
        "that file holds all of the input, so do not share it; use --save or the page's Share button",
        "该文件包含全部输入，请勿分享；如需分享，请使用 --save 或页面中的“分享”按钮"
    );
    notice(&warning, options.lang);
    Ok(())
}

fn fitting(payload: Payload) -> Result<Payload, Phrase> {
    if payload.is_too_large() {
        return Err(phrase!(
            "the input is too large for a page or a .porthole file; drop the text itself on the page instead",
            "输入过大，无法写入页面或 .porthole 文件；请直接把文本拖到页面中"
        ));
    }
    Ok(payload)
}

fn how_to_open(path: &Path) -> Phrase {
    phrase!(
        "the page porthole.html is not installed beside this program. Download it from a release, open it in a browser and drop {path} on it",
        "本程序所在目录中没有页面 porthole.html。请从发布页下载它，用浏览器打开，再把 {path} 拖进去",
        path = path.display()
    )
}

/// Creates a temporary folder that only the user can enter. It stays, because the browser reads the page later.
fn private_folder() -> Result<PathBuf, Phrase> {
    let path = std::env::temp_dir().join(format!("porthole-{:x}", RandomState::new().hash_one(std::process::id())));
    let mut builder = fs::DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    // This fails if someone else has made the folder.
    builder.create(&path).map_err(|error| unwritable(&path, &error))?;
    Ok(path)
}

fn write_file(path: &Path, bytes: &[u8]) -> Result<(), Phrase> {
    replace_file(path, bytes).map_err(|error| unwritable(path, &error))
}

/// Writes beside the file and renames, so that a failure keeps the earlier file. A device or a pipe is written directly.
fn replace_file(path: &Path, bytes: &[u8]) -> io::Result<()> {
    if path.exists() {
        // This also refuses a read-only file, which renaming would replace.
        let mut existing = private().open(path)?;
        if !path.is_file() {
            return existing.write_all(bytes);
        }
    }
    let target = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    let draft = target.with_file_name(format!(".porthole-{}.tmp", std::process::id()));
    let mut file = private().create_new(true).open(&draft)?;
    let written = file.write_all(bytes).and_then(|()| file.sync_all());
    drop(file);
    written.and_then(|()| fs::rename(&draft, &target)).inspect_err(|_| drop(fs::remove_file(&draft)))
}

/// Masking can miss a secret, so other users of the machine may not read the files.
fn private() -> OpenOptions {
    let mut options = OpenOptions::new();
    options.write(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options
}

fn unwritable(path: &Path, error: &io::Error) -> Phrase {
    phrase!("cannot write {path}: {why}", "无法写入 {path}：{why}", path = path.display(), why = error)
}
