// The texts of the page around the app. Those of the app itself are in assets/locales.

import { signal } from "@preact/signals";
import { load } from "./site/storage.ts";

/** Each in its own name, in the order of the texts. */
export const LANGUAGES = { en: "English", "zh-Hant": "繁體中文", "zh-Hans": "简体中文" };

const TEXTS = {
  title: [
    "podlab: a Kubernetes cluster that is safe to break",
    "podlab：可以讓你弄壞的 Kubernetes 叢集",
    "podlab：可以让你弄坏的 Kubernetes 集群",
  ],
  headline: ["Learn Kubernetes by ", "想學 Kubernetes，", "想学 Kubernetes，"],
  headlineEnd: ["breaking it.", "就把它弄壞。", "就把它弄坏。"],
  lead: [
    "A whole cluster is simulated in this tab. Type real commands, pull a plug, and watch what happens. Then rewind, and ask why.",
    "整個叢集就在這個分頁裡模擬。輸入真正的指令、拔掉電源，看看會發生什麼事，然後倒轉時間，問問為什麼。",
    "整个集群就在这个标签页里模拟。输入真正的命令、拔掉电源，看看会发生什么，然后倒回时间，问问为什么。",
  ],
  noAccount: ["No account needed, and nothing to install.", "不需要帳號，也不必安裝。", "不需要账号，也不必安装。"],
  openLab: ["Open the lab", "開啟實驗室", "打开实验室"],
  lab: ["Lab", "實驗室", "实验室"],
  labPurpose: [
    "Break a running cluster by hand, and see what happens.",
    "親手弄壞運作中的叢集，看看會發生什麼事。",
    "亲手弄坏运行中的集群，看看会发生什么。",
  ],
  scenarios: ["Scenarios", "情境", "场景"],
  scenariosPurpose: [
    "Run a failure from a YAML file, or start in a sandbox.",
    "執行寫在 YAML 檔案裡的故障，或從沙盒開始。",
    "运行写在 YAML 文件里的故障，或从沙盒开始。",
  ],
  coursePurpose: [
    "Learn Kubernetes step by step, and practise for the exams.",
    "一步一步學 Kubernetes，並為認證考試做練習。",
    "一步一步学 Kubernetes，并为认证考试做练习。",
  ],
  sandboxes: ["Sandboxes", "沙盒", "沙盒"],
  experiments: ["Scenarios", "情境", "场景"],
  searchFailures: ["Search, such as Pending or 137", "搜尋，例如 Pending 或 137", "搜索，例如 Pending 或 137"],
  lookAtMoment: ["Show the cluster at this moment", "顯示這一刻的畫面", "显示这一刻的画面"],
  sandbox: ["Sandbox", "沙盒", "沙盒"],
  yourTurn: ["Your turn", "換你了", "轮到你了"],
  liveCluster: ["A cluster that is safe to break", "可以讓你弄壞的叢集", "可以让你弄坏的集群"],
  course: ["Course", "課程", "课程"],
  theCourse: ["The course", "課程", "课程"],
  practice: ["Exams and practice", "考試與練習", "考试与练习"],
  review: ["Review", "複習", "复习"],
  teachers: ["For teachers", "給老師", "给老师"],
  language: ["Language", "語言", "语言"],
  search: ["Search the lessons", "搜尋課程", "搜索课程"],
  noMatch: ["No matching lessons.", "沒有課程包含這些字。", "没有课程包含这些词。"],
  order: ["Lesson order", "課程的順序", "课程的顺序"],
  notYet: ["not started", "尚未開始", "尚未开始"],
  begun: ["started", "進行中", "进行中"],
  solved: ["solved", "已完成", "已完成"],
  mastered: ["mastered", "已精通", "已掌握"],
  youAreHere: ["You are here", "你在這裡", "你在这里"],
  home: ["podlab: all lessons", "podlab：所有課程", "podlab：所有课程"],
  story: ["Lesson", "課文", "课文"],
  views: ["Views", "檢視", "视图"],
  otherViews: ["Other views", "其他檢視", "其他视图"],
  steps: ["Steps done: {}", "已完成的步驟：{}", "已完成的步骤：{}"],
  picture: ["Cluster view", "叢集的圖", "集群的图"],
  showPicture: ["Show the cluster", "顯示圖", "显示图"],
  time: ["Time", "時間", "时间"],
  speed: ["Speed", "速度", "速度"],
  timeBar: ["Position in time", "目前顯示的時刻", "当前显示的时刻"],
  past: ["in the past", "過去", "过去"],
  paused: ["paused", "已暫停", "已暂停"],
  task: ["Task", "任務", "任务"],
  flagged: ["flagged", "已標記", "已标记"],
  answered: ["answered", "已作答", "已作答"],
  yourAnswer: ["your answer", "你的答案", "你的答案"],
  right: ["right", "正確", "正确"],
  wrong: ["wrong", "錯誤", "错误"],
  ran: ["ran", "已執行", "已运行"],
  copy: ["Copy", "複製", "复制"],
  copied: ["Copied", "已複製", "已复制"],
  shell: ["Shell", "Shell", "Shell"],
  shellInput: [
    "Shell. Press tab to complete, shift-tab to leave.",
    "Shell。Tab 可以補全，shift-tab 可以離開。",
    "Shell。Tab 可以补全，shift-tab 可以离开。",
  ],
  shellSize: ["Shell height", "Shell 的高度", "Shell 的高度"],
  storySize: ["Lesson width", "故事的寬度", "故事的宽度"],
  resizeKeys: [
    "To resize the panes, drag an edge or press alt+shift+arrow.",
    "要調整窗格大小，請拖曳邊緣，或按 alt、shift 加方向鍵。",
    "要调整窗格大小，请拖动边缘，或按 alt、shift 加方向键。",
  ],
  runsNext: [
    "Runs after this command, or now in a new terminal (+): {}",
    "等這個指令結束後執行，開新的終端機（+）則立即執行：{}",
    "等这条命令结束后运行，打开新的终端（+）则立即运行：{}",
  ],
  searchReference: ["Search the reference", "搜尋參考資料", "搜索参考资料"],
  newShell: ["New terminal", "新的終端機", "新的终端"],
  smallShell: ["Shrink the shell", "縮小 shell", "缩小 shell"],
  largeShell: ["Large shell", "放大 shell", "放大 shell"],
  takeSuggestion: ["Accept suggestion", "採用建議", "采用建议"],
  hideKeyboard: ["Done", "完成", "完成"],
  keysLead: [
    "Press one of these keys, or esc to return to the shell.",
    "按下其中一個鍵，或按 esc 回到 shell。",
    "按下其中一个键，或按 esc 回到 shell。",
  ],
  requestsAnswered: ["answered", "已回應", "已响应"],
  requestsLost: ["failed", "遺失", "丢失"],
  readyPods: ["ready Pods", "就緒的 Pod", "就绪的 Pod"],
  pageView: ["Back to web view", "回到網頁檢視", "回到网页视图"],
  dark: ["Dark colours", "深色", "深色"],
  light: ["Light colours", "淺色", "浅色"],
  downloading: ["Downloading the simulator", "正在下載模擬器", "正在下载模拟器"],
  loading: ["Loading the cluster", "正在載入叢集", "正在加载集群"],
  startOver: ["Start over", "重新開始", "重新开始"],
  terminalLabel: [
    "Terminal. With a screen reader, press shift-tab and go back to the web view.",
    "終端機。使用螢幕閱讀器時，請按 shift 加 tab，回到網頁檢視。",
    "终端。使用屏幕阅读器时，请按 shift 加 tab，回到网页视图。",
  ],
  install: ["Install", "安裝", "安装"],
  docs: ["Docs", "文件", "文档"],
  share: ["Copy a link to what you did", "複製你這次操作的連結", "复制你这次操作的链接"],
  leaveUnsaved: [
    "Leave the lesson? The other branch, or the text in the editor, will be lost.",
    "要離開這堂課嗎？另一個分支或編輯器裡的文字會遺失。",
    "要离开这堂课吗？另一个分支或编辑器里的文字会丢失。",
  ],
  terminalView: ["Terminal view", "終端機檢視", "终端视图"],
  menu: ["Menu", "選單", "菜单"],
  open: ["Open a scenario or an attempt", "開啟情境檔或紀錄", "打开场景文件或记录"],
  openFolder: ["Open a folder of lessons", "開啟課程資料夾", "打开课程文件夹"],
  export: ["Export progress", "匯出進度", "导出进度"],
  import: ["Import progress", "匯入進度", "导入进度"],
  imported: ["Progress imported from the file.", "已加入檔案中的進度。", "已加入文件中的进度。"],
  licenses: ["Licences", "授權", "许可证"],
  close: ["Close", "關閉", "关闭"],
  run: ["Run", "執行", "执行"],
  exportAttempt: ["Export this attempt", "匯出這次的紀錄", "导出这次的记录"],
  link: ["Link to this attempt", "取得這次紀錄的連結", "取得这次记录的链接"],
  linkReady: [
    "This link shows what happened in your cluster:",
    "這個網址會重現你的叢集發生過的事：",
    "这个网址会重现你的集群发生过的事：",
  ],
  linkTooLong: [
    "This attempt is too long for a link. Export it and send the file.",
    "這次的紀錄太長，放不進連結。請匯出後傳送檔案。",
    "这次的记录太长，放不进链接。请导出后发送文件。",
  ],
  linkDamaged: [
    "This link is incomplete. Ask for it again, or for the exported file.",
    "這個連結不完整。請對方再傳一次，或改傳匯出的檔案。",
    "这个链接不完整。请对方再传一次，或改传导出的文件。",
  ],
  openingClass: ["Opening the class", "正在開啟課堂", "正在打开课堂"],
  programme: ["Programme", "課程安排", "课程安排"],
  trainersNotes: ["Notes", "備註", "备注"],
  secondWindow: ["Second window", "第二個視窗", "第二个窗口"],
  findPerson: ["Find a name or a command", "搜尋姓名或指令", "搜索姓名或命令"],
  nobodyFound: ["No name or last command matches.", "沒有人的姓名或上一個指令符合。", "没有人的姓名或上一条命令符合。"],
  mark: ["Mark {}", "標記 {}", "标记 {}"],
  markGroup: ["Mark this group", "標記這一組", "标记这一组"],
  unmark: ["Unmark all", "全部取消標記", "全部取消标记"],
  openSeat: ["Open this person's cluster", "開啟這個人的叢集", "打开这个人的集群"],
  morePeople: ["and {} more", "還有 {} 人", "还有 {} 人"],
  fewerPeople: ["Show fewer", "收合", "收起"],
  absent: ["Absent", "缺席", "缺席"],
  stepNumber: ["Step {}", "步驟 {}", "步骤 {}"],
  finishedStep: ["Finished", "已完成", "已完成"],
  teacherTyped: ["The teacher typed", "老師輸入了", "老师输入了"],
  earlierCommands: ["Earlier", "先前的指令", "之前的命令"],
  showStory: ["Show the text", "顯示文字", "显示文字"],
  smaller: ["Smaller", "縮小", "缩小"],
  larger: ["Larger", "放大", "放大"],
  joinTitle: ["Join the class", "加入課堂", "加入课堂"],
  code: ["Code", "代碼", "代码"],
  firstName: ["First name", "名字", "名字"],
  join: ["Join", "加入", "加入"],
  joinNote: [
    "The teacher sees your name and what you do in the lessons. Coming from another device? Enter your seat code instead.",
    "老師會看到你的名字和你在課程中的操作。從另一台裝置換過來嗎？請改為輸入座位的代碼。",
    "老师会看到你的名字和你在课程中的操作。从另一台设备换过来吗？请改为输入座位的代码。",
  ],
  wrongCode: ["Incorrect class code.", "這不是這個課堂的代碼。", "这不是这个课堂的代码。"],
  wrongSecret: [
    "This address does not contain the teacher's secret for this class. Open the Teacher address that podlab printed, or join as a participant.",
    "這個網址裡不是這個課堂的老師密鑰。請開啟 podlab 印出的 Teacher 網址，或以學員身分加入。",
    "这个网址里不是这个课堂的老师密钥。请打开 podlab 打印的 Teacher 网址，或以学员身份加入。",
  ],
  unknownLink: [
    "This link is not valid for this class. Check that it is complete, or ask your teacher.",
    "這個連結無法開啟課堂的座位。請確認連結是否完整，或詢問老師。",
    "这个链接无法打开课堂的座位。请确认链接是否完整，或询问老师。",
  ],
  classEnded: [
    "The class has ended. Ask your teacher to reopen it, and then try again.",
    "課堂已結束。請老師重新開放課堂後，再試一次。",
    "课堂已结束。请老师重新开放课堂后，再试一次。",
  ],
  nameOnRoster: [
    "This name is on the roster. Open the link that was sent to you. If you are a guest, enter your full name.",
    "這個名字在名冊上。請開啟寄給你的連結。如果你是訪客，請輸入全名。",
    "这个名字在名单上。请打开发给你的链接。如果你是访客，请输入全名。",
  ],
  unknownSeat: [
    "You are no longer in this class. Open your personal link, or join again.",
    "課堂裡已經沒有你的座位，請開啟自己的連結，或重新加入。",
    "课堂里已经没有你的座位，请打开自己的链接，或重新加入。",
  ],
  noLessons: ["This site's lessons could not be loaded.", "無法載入這個網站的課程。", "无法加载这个网站的课程。"],
  noClass: ["The class cannot be reached. Try again.", "連不上課堂，請再試一次。", "连不上课堂，请再试一次。"],
  leave: ["Leave the class", "離開課堂", "离开课堂"],
  leaveQuestion: [
    "Leave the class on this device? To rejoin, you need your seat code, which the teacher can give you.",
    "要在這台裝置上離開課堂嗎？回來時需要座位的代碼，可以問老師。",
    "要在这台设备上离开课堂吗？回来时需要座位的代码，可以问老师。",
  ],
  replace: [
    "You are in the middle of this lesson. Restart it from the point in the link?",
    "這堂課還在進行中。要從連結指定的時間重新開始嗎？",
    "这堂课还在进行中。要从链接指定的时间重新开始吗？",
  ],
  folderTooLarge: [
    "the folder exceeds the web app's limit of 30 MB or 20,000 files. Open one of its subfolders.",
    "資料夾超過本頁的上限 30 MB 或 20,000 個檔案。請開啟其中一個子資料夾。",
    "文件夹超过本页的上限 30 MB 或 20,000 个文件。请打开其中一个子文件夹。",
  ],
  tooLarge: ["the file exceeds the web app's limit of 1 MB.", "檔案超過本頁的上限 1 MB。", "文件超过本页的上限 1 MB。"],
  notText: [
    "the file cannot be read as text. Save it as UTF-8.",
    "無法以文字讀取這個檔案。請存成 UTF-8。",
    "无法以文本读取这个文件。请保存为 UTF-8。",
  ],
  notStored: [
    "Your work is not saved, because the browser refuses to store it. Export your attempt and your progress from the menu before you close this tab.",
    "你的操作尚未儲存，因為瀏覽器拒絕儲存。關閉分頁前，請先從選單匯出紀錄與進度。",
    "你的操作尚未保存，因为浏览器拒绝保存。关闭标签页前，请先从菜单导出记录和进度。",
  ],
  progressSetAside: [
    "Your stored progress was damaged. podlab has kept a backup and started a new record.",
    "已儲存的進度已損毀。podlab 已保留備份，並建立新的紀錄。",
    "已保存的进度已损坏。podlab 已保留备份，并建立新的记录。",
  ],
  safariForgets: [
    "Safari deletes your progress after seven days without a visit. Export it from the menu, or add this page to the Home Screen or Dock and import it there.",
    "七天沒有造訪，Safari 就會刪除你的進度。請從選單匯出，或將本頁加入主畫面或 Dock 後在那裡匯入。",
    "七天没有访问，Safari 就会删除你的进度。请从菜单导出，或将本页添加到主屏幕或程序坞后在那里导入。",
  ],
  seatFails: [
    "If you were viewing a participant, their inputs caused this. Mark them and send them a lesson; the class continues.",
    "如果你剛才開啟了某個座位，原因就是它的操作。請標記它並派發課程；課堂會繼續進行。",
    "如果你刚才打开了某个座位，原因就是它的操作。请标记它并派发课程；课堂会继续进行。",
  ],
  notLoaded: [
    "podlab could not be loaded. Check the connection and reload the page.",
    "無法載入 podlab。請檢查連線後重新整理頁面。",
    "无法加载 podlab。请检查连接后刷新页面。",
  ],
  panic: [
    "The simulation stopped because of an error in podlab.",
    "模擬因 podlab 的錯誤而停止。",
    "模拟因 podlab 的错误而停止。",
  ],
  memory: [
    "The simulation ran out of memory (limit: 1 GB).",
    "模擬的記憶體用完了；上限是 1 GB。",
    "模拟的内存用完了；上限是 1 GB。",
  ],
  timeout: [
    "The simulation did not respond and was stopped. The scenario may be too large, or may never end.",
    "模擬沒有回應，已被停止。情境可能太大，或永遠不會結束。",
    "模拟没有响应，已被停止。场景可能太大，或永远不会结束。",
  ],
  silent: [
    "The simulation is not responding. Your computer may be busy, or the scenario may be too large.",
    "模擬沒有回應。可能是電腦太忙，或情境太大。",
    "模拟没有响应。可能是电脑太忙，或场景太大。",
  ],
  keepWaiting: ["Keep waiting", "繼續等待", "继续等待"],
  stopSimulation: ["Stop it", "停止模擬", "停止模拟"],
  editor: ["Editor", "編輯器", "编辑器"],
  editorInput: [
    "Text of {}. Tab indents; press Escape and then Tab to leave.",
    "{} 的內容。Tab 用來縮排；先按 Escape 再按 Tab 可以離開。",
    "{} 的内容。Tab 用来缩进；先按 Escape 再按 Tab 可以离开。",
  ],
  closeEditor: ["Close the editor", "關閉編輯器", "关闭编辑器"],
  noEditor: [
    "The editor could not be downloaded. Reload the page, or use nano in the shell.",
    "無法下載編輯器。請重新載入頁面，或在 shell 中使用 nano。",
    "无法下载编辑器。请重新加载页面，或在 shell 中使用 nano。",
  ],
  file: ["File", "檔案", "文件"],
  line: ["Line {}", "第 {} 行", "第 {} 行"],
  problems: ["Problems", "問題", "问题"],
  runFile: ["Run", "執行", "运行"],
  applyFile: ["Apply", "套用", "应用"],
  saveFile: ["Save", "儲存", "保存"],
  runKey: ["Ctrl+Enter in the editor", "在編輯器中按 Ctrl+Enter", "在编辑器中按 Ctrl+Enter"],
  recovered: ["Your lesson resumed where it was.", "課程會從原來的地方繼續。", "课程会从原来的地方继续。"],
  rewound: [
    "Your lesson was restored to a moment earlier, with time paused.",
    "課程已回到稍早的狀態，時間暫停中。",
    "课程已回到稍早的状态，时间暂停中。",
  ],
} satisfies Record<string, [string, string, string]>;

export type TextId = keyof typeof TEXTS;

export const language = signal(firstLanguage());

/** `value` takes the place of `{}`. */
export function text(id: TextId, value: string | number = "") {
  const wording = TEXTS[id][Object.keys(LANGUAGES).indexOf(language.value)] ?? TEXTS[id][0];
  return wording.replace("{}", () => String(value));
}

/** Until the module is there, which decides it in the same way. */
function firstLanguage() {
  try {
    const tag: string = JSON.parse(load("progress") ?? "{}").language ?? navigator.language;
    const { language, script } = new Intl.Locale(tag.replace(/@.*/, "")).maximize();
    return Object.keys(LANGUAGES).find((known) => known === `${language}-${script}`) ?? "en";
  } catch {
    // A system without a locale says "C", which is no language tag.
    return "en";
  }
}
