//! Output tests of long-running and Pod inspection tools, in busybox and Debian images.

use podlab_machine::cri::*;

use super::bench::Bench;
use super::tools::{config, exec, pod};

/// Runs commands in a container of the image, and returns them with their output.
fn transcript(image: &str, commands: &[&str]) -> String {
    let mut bench = Bench::new();
    let sandbox = bench.sandbox(pod());
    bench.start_in(
        sandbox,
        config("hashicorp/http-echo", &["/http-echo", "-text=hi", "-listen=:80"]),
    );
    // A busy loop is slow to simulate, so it runs only where `top` looks for it.
    let script = if commands.iter().any(|command| command.starts_with("top")) {
        "while :; do :; done & exec sleep 1000"
    } else {
        "sleep 1000 & exec sleep 1000"
    };
    let limits = ContainerConfig {
        memory_limit: Some(256 << 20),
        cpu_limit_milli: Some(500),
        ..config(image, &["sh", "-c", script])
    };
    let id = bench.start_in(sandbox, limits);
    bench.seconds(10);
    let run =
        |command: &&str| format!("$ {command}\n{}\n", exec(&mut bench, id, &["sh", "-c", command]));
    commands.iter().map(run).collect()
}

const POD_INSPECTION_COMMANDS: [&str; 9] = [
    "free -m",
    "df -h /",
    "mount | grep -c relatime",
    "ip -4 addr",
    "ip route",
    "netstat -ltn",
    "getent hosts localhost",
    "top -b -n 1",
    "ps",
];

#[test]
fn tools_of_busybox_show_the_pod() {
    insta::assert_snapshot!(transcript("alpine", &POD_INSPECTION_COMMANDS), @"
    $ free -m
                  total        used        free      shared  buff/cache   available
    Mem:           4096           3        4092           0           0        4092
    Swap:             0           0           0
    [exit 0]
    $ df -h /
    Filesystem                Size      Used Available Use% Mounted on
    overlay                  40.0G      6.4M     40.0G   1% /
    [exit 0]
    $ mount | grep -c relatime
    9
    [exit 0]
    $ ip -4 addr
    1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue qlen 1000
        link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00
        inet 127.0.0.1/8 scope host lo
           valid_lft forever preferred_lft forever
    2: eth0@if10: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu 1450 qdisc noqueue qlen 1000
        link/ether 0a:58:0a:f4:00:07 brd ff:ff:ff:ff:ff:ff
        inet 10.244.0.7/24 brd 10.244.0.255 scope global eth0
           valid_lft forever preferred_lft forever
    [exit 0]
    $ ip route
    default via 10.244.0.1 dev eth0 
    10.244.0.0/24 dev eth0 scope link  src 10.244.0.7 
    [exit 0]
    $ netstat -ltn
    Active Internet connections (only servers)
    Proto Recv-Q Send-Q Local Address           Foreign Address         State       
    tcp        0      0 0.0.0.0:80              0.0.0.0:*               LISTEN      
    [exit 0]
    $ getent hosts localhost
    127.0.0.1       localhost
    [exit 0]
    $ top -b -n 1
    Mem: 3872K used, 4190432K free, 0K shrd, 0K buff, 0K cached
    CPU:  50% usr   0% sys   0% nic  50% idle   0% io   0% irq   0% sirq
    Load average: 1.00 1.00 1.00 2/3 12
      PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND
        2     1 root     R        0   0%   0  50% sh -c while :; do :; done & exec sleep 1000
        1     0 root     S      400   0%   0   0% sleep 1000
       12     0 root     R      400   0%   0   0% top -b -n 1
    [exit 0]
    $ ps
    PID   USER     TIME  COMMAND
        1 root      0:00 sleep 1000
        2 root      1:24 sh -c while :; do :; done & exec sleep 1000
       13 root      0:00 ps
    [exit 0]
    ");
}

#[test]
fn tools_of_debian_show_the_pod() {
    insta::assert_snapshot!(transcript("nicolaka/netshoot", &["ss -ltn", "ip -br addr"]), @"
    $ ss -ltn
    State  Recv-Q Send-Q Local Address:Port Peer Address:PortProcess
    LISTEN 0      4096         0.0.0.0:80        0.0.0.0:*          
    [exit 0]
    $ ip -br addr
    lo               UNKNOWN        127.0.0.1/8 
    eth0@if10        UP             10.244.0.7/24 
    [exit 0]
    ");
    insta::assert_snapshot!(transcript("ubuntu", &["free", "df -h /", "top -b -n 1", "ps -ef", "ps aux"]), @"
    $ free
                   total        used        free      shared  buff/cache   available
    Mem:         4194304        3872     4190432           0           0     4190432
    Swap:              0           0           0
    [exit 0]
    $ df -h /
    Filesystem      Size  Used Avail Use% Mounted on
    overlay          40G   32M   40G   1% /
    [exit 0]
    $ top -b -n 1
    top - 08:00:50 up 0:00,  0 user,  load average: 1.00, 1.00, 1.00
    Tasks:   4 total,   2 running,   2 sleeping,   0 stopped,   0 zombie
    %Cpu(s): 50.0 us,  0.0 sy,  0.0 ni, 50.0 id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st 
    MiB Mem :   4096.0 total,   4092.2 free,      3.7 used,      0.0 buff/cache     
    MiB Swap:      0.0 total,      0.0 free,      0.0 used.   4092.2 avail Mem 

        PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND
          2 root      20   0       0      0      0 R 100.0   0.0   0:24.99 sh
          1 root      20   0     400    400      0 S   0.0   0.0   0:00.00 sleep
          7 root      20   0       0      0      0 S   0.0   0.0   0:00.00 sh
          8 root      20   0     400    400      0 R   0.0   0.0   0:00.00 top
    [exit 0]
    $ ps -ef
    UID          PID    PPID  C STIME TTY          TIME CMD
    root           1       0  0 08:00 ?        00:00:00 sleep 1000
    root           2       1 100 08:00 ?        00:00:34 sh -c while :; do :; done & exec sleep 1000
    root           9       0  0 08:01 ?        00:00:00 sh -c ps -ef
    root          10       9  0 08:01 ?        00:00:00 ps -ef
    [exit 0]
    $ ps aux
    USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND
    root           1  0.0  0.0    400   400 ?        S    08:00   0:00 sleep 1000
    root           2 100.0  0.0      0     0 ?        R    08:00   0:44 sh -c while :; do :; done & exec sleep 1000
    root          11  0.0  0.0      0     0 ?        S    08:01   0:00 sh -c ps aux
    root          12  0.0  0.0    400   400 ?        R    08:01   0:00 ps aux
    [exit 0]
    ");
}

#[test]
fn du_adds_up_folder_by_folder() {
    let make = "mkdir -p /d/a/b /d/c; head -c 9000 /dev/zero > /d/a/b/f; echo x > /d/c/g";
    let alike = [make, "du /d", "du -s /d", "du -d 1 /d", "du -a /d/c"];
    let busybox = transcript("busybox", &alike);
    assert_eq!(busybox, transcript("debian", &alike));
    insta::assert_snapshot!(busybox, @"
    $ mkdir -p /d/a/b /d/c; head -c 9000 /dev/zero > /d/a/b/f; echo x > /d/c/g
    [exit 0]
    $ du /d
    16	/d/a/b
    20	/d/a
    8	/d/c
    32	/d
    [exit 0]
    $ du -s /d
    32	/d
    [exit 0]
    $ du -d 1 /d
    20	/d/a
    8	/d/c
    32	/d
    [exit 0]
    $ du -a /d/c
    4	/d/c/g
    8	/d/c
    [exit 0]
    ");
}

#[test]
fn du_and_ls_differ_between_busybox_and_gnu() {
    let commands = [
        "mkdir -p /d/a; head -c 9000 /dev/zero > /d/a/f",
        "du -sh /d/*",
        "du -s /nope",
        "ls -la /d",
    ];
    insta::assert_snapshot!(transcript("busybox", &commands), @"
    $ mkdir -p /d/a; head -c 9000 /dev/zero > /d/a/f
    [exit 0]
    $ du -sh /d/*
    16.0K	/d/a
    [exit 0]
    $ du -s /nope
    du: /nope: No such file or directory
    [exit 1]
    $ ls -la /d
    total 12
    drwxr-xr-x    1 root     root          4096 Jan  5 08:00 .
    drwxr-xr-x    1 root     root          4096 Jan  5 08:00 ..
    drwxr-xr-x    1 root     root          4096 Jan  5 08:00 a
    [exit 0]
    ");
    insta::assert_snapshot!(transcript("debian", &commands), @"
    $ mkdir -p /d/a; head -c 9000 /dev/zero > /d/a/f
    [exit 0]
    $ du -sh /d/*
    16K	/d/a
    [exit 0]
    $ du -s /nope
    du: cannot access '/nope': No such file or directory
    [exit 1]
    $ ls -la /d
    total 12
    drwxr-xr-x 1 root root 4096 Jan  5 08:00 .
    drwxr-xr-x 1 root root 4096 Jan  5 08:00 ..
    drwxr-xr-x 1 root root 4096 Jan  5 08:00 a
    [exit 0]
    ");
}

#[test]
fn ping_counts_answers_and_waits_for_those_that_never_come() {
    let there =
        ["ping -c 2 -i 3 10.244.1.9", "ping -c 1 -W 1 10.244.1.10", "ping -c 1 nosuch.invalid"];
    insta::assert_snapshot!(transcript("busybox", &there), @"
    $ ping -c 2 -i 3 10.244.1.9
    PING 10.244.1.9 (10.244.1.9): 56 data bytes
    64 bytes from 10.244.1.9: seq=0 ttl=62 time=1000.000 ms
    64 bytes from 10.244.1.9: seq=1 ttl=62 time=0.001 ms

    --- 10.244.1.9 ping statistics ---
    2 packets transmitted, 2 packets received, 0% packet loss
    round-trip min/avg/max = 0.001/500.000/1000.000 ms
    [exit 0]
    $ ping -c 1 -W 1 10.244.1.10
    PING 10.244.1.10 (10.244.1.10): 56 data bytes

    --- 10.244.1.10 ping statistics ---
    1 packets transmitted, 0 packets received, 100% packet loss
    [exit 1]
    $ ping -c 1 nosuch.invalid
    ping: bad address 'nosuch.invalid'
    [exit 1]
    ");
    insta::assert_snapshot!(transcript("nicolaka/netshoot", &there), @"
    $ ping -c 2 -i 3 10.244.1.9
    PING 10.244.1.9 (10.244.1.9) 56(84) bytes of data.
    64 bytes from 10.244.1.9: icmp_seq=1 ttl=62 time=1000.000 ms
    64 bytes from 10.244.1.9: icmp_seq=2 ttl=62 time=0.001 ms

    --- 10.244.1.9 ping statistics ---
    2 packets transmitted, 2 received, 0% packet loss, time 3000ms
    rtt min/avg/max/mdev = 0.001/500.000/1000.000/499.999 ms
    [exit 0]
    $ ping -c 1 -W 1 10.244.1.10
    PING 10.244.1.10 (10.244.1.10) 56(84) bytes of data.

    --- 10.244.1.10 ping statistics ---
    1 packets transmitted, 0 received, 100% packet loss, time 1000ms
    [exit 1]
    $ ping -c 1 nosuch.invalid
    ping: nosuch.invalid: Name or service not known
    [exit 2]
    ");
}

#[test]
fn timeout_ends_what_takes_too_long() {
    let commands = [
        "timeout 2 sleep 10; echo $?",
        "timeout 5 sh -c 'exit 3'; echo $?",
        "timeout -s KILL 1 sleep 5; echo $?",
        "timeout 1 sh -c \"trap 'echo no' TERM; sleep 3; echo still here\"; echo $?",
    ];
    insta::assert_snapshot!(transcript("busybox", &commands), @r#"
    $ timeout 2 sleep 10; echo $?
    Terminated
    143
    [exit 0]
    $ timeout 5 sh -c 'exit 3'; echo $?
    3
    [exit 0]
    $ timeout -s KILL 1 sleep 5; echo $?
    Killed
    137
    [exit 0]
    $ timeout 1 sh -c "trap 'echo no' TERM; sleep 3; echo still here"; echo $?
    no
    still here
    0
    [exit 0]
    "#);
    insta::assert_snapshot!(transcript("debian", &commands), @r#"
    $ timeout 2 sleep 10; echo $?
    124
    [exit 0]
    $ timeout 5 sh -c 'exit 3'; echo $?
    3
    [exit 0]
    $ timeout -s KILL 1 sleep 5; echo $?
    137
    [exit 0]
    $ timeout 1 sh -c "trap 'echo no' TERM; sleep 3; echo still here"; echo $?
    Terminated
    no
    still here
    124
    [exit 0]
    "#);
}

#[test]
fn stress_fills_the_memory_until_the_kernel_ends_it() {
    let mut bench = Bench::new();
    let stress = |arguments: &[&str]| ContainerConfig {
        memory_limit: Some(100 << 20),
        ..config("polinux/stress", &[&["stress"], arguments].concat())
    };
    let fits = bench.start(stress(&["--vm", "1", "--vm-bytes", "50M", "--timeout", "5"]));
    let bursts = bench.start(stress(&["--vm", "1", "--vm-bytes", "250M", "--vm-hang", "1"]));
    bench.seconds(10);
    insta::assert_snapshot!(bench.timeline(fits), @"
    +0.000s stress: info: [1] dispatching hogs: 0 cpu, 0 io, 1 vm, 0 hdd
    +5.000s stress: info: [1] successful run completed in 5s
    +5.000s exit 0 Completed
    ");
    insta::assert_snapshot!(bench.timeline(bursts), @"
    +0.000s stress: info: [1] dispatching hogs: 0 cpu, 0 io, 1 vm, 0 hdd
    +0.000s exit 137 OOMKilled
    ");
}

#[test]
fn stress_says_when_it_starts_fewer_workers() {
    let notice = "podlab: stress starts at most 64 workers of each kind";
    assert!(transcript("polinux/stress", &["stress -i65 -t1"]).contains(notice));
    assert!(!transcript("polinux/stress", &["stress -i64 -t1"]).contains("podlab:"));
}
