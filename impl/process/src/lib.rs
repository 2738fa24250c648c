//! Starts, signals and ends processes. This is the only crate in which that differs between operating systems. It
//! serves the other crates of this workspace, and has no stable interface.
//!
//! | | Linux and macOS | Windows |
//! |---|---|---|
//! | a command line | `sh -c` | `cmd /C` |
//! | a process with all that it starts | a process group | a job object |
//! | a request to stop, from outside | SIGINT, SIGTERM | Ctrl-C, Ctrl-Break |
//! | the terminal closes | SIGHUP | the close event of the console |
//! | a request to stop, to one of our nodes | SIGTERM | the end of its standard input |
//! | pausing a process | SIGSTOP | impossible |

#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

#[cfg(unix)]
pub use unix::*;
#[cfg(windows)]
pub use windows::*;

#[cfg(test)]
mod tests {
    use std::io::Read as _;
    use std::process::Stdio;

    use super::*;

    #[test]
    fn a_command_line_reaches_the_shell_with_its_quotes() {
        let output = shell(r#"echo "a  b"&& exit 3"#).output().unwrap();
        assert!(String::from_utf8_lossy(&output.stdout).contains("a  b") && !output.stdout.contains(&b'\\'));
        assert_eq!(output.status.code(), Some(3));
    }

    #[test]
    fn ending_a_group_kills_what_its_first_process_has_left_behind() {
        let line = if cfg!(windows) { "start /b ping -n 600 127.0.0.1 & exit 4" } else { "sleep 600 & exit 4" };
        let (mut reader, writer) = std::io::pipe().unwrap();
        let mut command = shell(line);
        command.stdout(writer).stderr(Stdio::null());
        let mut group = Group::start(command).unwrap();
        while !group.has_ended() {
            std::thread::sleep(std::time::Duration::from_millis(2));
        }
        assert_eq!(group.end().unwrap().code(), Some(4));
        // The pipe ends when the last process that has it is gone.
        reader.read_to_end(&mut Vec::new()).unwrap();
    }
}
