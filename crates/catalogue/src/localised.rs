//! The error strings that a system prints in a Chinese locale. Patterns know only the English ones.

use std::borrow::Cow;
use std::ops::Range;

/// Source: the `zh_CN` message catalogues of glibc (before and since 2.39), util-linux and bash.
const ERRORS: &[(&str, &str)] = &[
    ("不允许的操作", "Operation not permitted"),
    ("没有那个文件或目录", "No such file or directory"),
    ("没有那个进程", "No such process"),
    ("输入/输出错误", "Input/output error"),
    ("没有那个设备或地址", "No such device or address"),
    ("没有那个设备", "No such device"),
    ("参数列表过长", "Argument list too long"),
    ("可执行文件格式错误", "Exec format error"),
    ("资源暂时不可用", "Resource temporarily unavailable"),
    ("无法分配内存", "Cannot allocate memory"),
    ("权限不够", "Permission denied"),
    ("设备或资源忙", "Device or resource busy"),
    ("文件已存在", "File exists"),
    ("无效的跨设备链接", "Invalid cross-device link"),
    ("不是目录", "Not a directory"),
    ("是一个目录", "Is a directory"),
    ("无效的参数", "Invalid argument"),
    ("打开的文件过多", "Too many open files"),
    ("文本文件忙", "Text file busy"),
    ("设备上没有空间", "No space left on device"),
    ("只读文件系统", "Read-only file system"),
    ("断开的管道", "Broken pipe"),
    ("文件名过长", "File name too long"),
    ("没有可用的锁", "No locks available"),
    ("函数未实现", "Function not implemented"),
    ("目录非空", "Directory not empty"),
    ("不支持的协议", "Protocol not supported"),
    ("不支持的操作", "Operation not supported"),
    ("协议不支持的地址族", "Address family not supported by protocol"),
    ("地址已在使用", "Address already in use"),
    ("无法指定被请求的地址", "Cannot assign requested address"),
    ("网络不可达", "Network is unreachable"),
    ("连接被对方重设", "Connection reset by peer"),
    ("传输端点尚未连接", "Transport endpoint is not connected"),
    ("连接超时", "Connection timed out"),
    ("拒绝连接", "Connection refused"),
    ("主机关闭", "Host is down"),
    ("没有到主机的路由", "No route to host"),
    ("过旧的文件控柄", "Stale file handle"),
    ("失效文件句柄", "Stale file handle"),
    ("结构需要清理", "Structure needs cleaning"),
    ("超出磁盘限额", "Disk quota exceeded"),
    ("未知的名称或服务", "Name or service not known"),
    ("域名解析暂时失败", "Temporary failure in name resolution"),
    ("无法打开共享对象文件", "cannot open shared object file"),
    ("无法分配被请求的地址", "Cannot assign requested address"),
    ("连接被对方重置", "Connection reset by peer"),
    ("连接被拒绝", "Connection refused"),
    ("主机已关闭", "Host is down"),
    ("过旧的文件句柄", "Stale file handle"),
    ("超出磁盘配额", "Disk quota exceeded"),
    ("名称或服务未知", "Name or service not known"),
    ("域名解析出现暂时性错误", "Temporary failure in name resolution"),
    ("无法打开共享目标文件", "cannot open shared object file"),
    ("目标忙", "target is busy"),
    ("挂载点不存在", "mount point does not exist"),
    ("未知的文件系统类型", "unknown filesystem type"),
    ("无法执行二进制文件", "cannot execute binary file"),
    ("未找到命令", "command not found"),
];
/// An error string follows one of these. Inside a sentence, the same words are ordinary Chinese.
const SEPARATORS: [char; 5] = [':', '：', '(', ']', ';'];

/// The place of each error string in a text, and its English words.
pub(super) fn errors_in(text: &str) -> Vec<(Range<usize>, &'static str)> {
    let mut found = Vec::new();
    if text.is_ascii() {
        return found;
    }
    for (at, separator) in text.match_indices(SEPARATORS) {
        let clause = text.split_at(at + separator.len()).1.trim_start();
        let is_whole = |words: &str| clause.strip_prefix(words).is_some_and(|rest| !rest.starts_with(char::is_alphabetic));
        if let Some((chinese, english)) = ERRORS.iter().find(|(chinese, _)| is_whole(chinese)) {
            let start = text.len() - clause.len();
            found.push((start..start + chinese.len(), *english));
        }
    }
    found
}

/// The text as the system would print its errors in English.
pub(super) fn in_english(text: &str) -> Cow<'_, str> {
    let (mut translated, mut end) = (String::new(), 0);
    for (place, english) in errors_in(text) {
        translated.extend([&text.get(end..place.start).unwrap_or_default().replace('：', ": "), english]);
        end = place.end;
    }
    if end == 0 { text.into() } else { (translated + text.split_at(end).1).into() }
}

/// Undoes the translation in a value that was taken from `text`, so that it is quoted as written.
pub(super) fn restore(value: &mut String, text: &str) {
    for (place, english) in errors_in(text) {
        *value = value.replace(english, text.get(place).unwrap_or(english));
    }
}
