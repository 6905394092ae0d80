; SPDX-License-Identifier: Apache-2.0
;
; Installs for the current user, without an administrator. packaging/windows/make defines VERSION, TREE, OUTPUT, ICON,
; KIB and LISTS, a file with the macros EachFile and EachFolder. Only what they name is ever removed.
;
; Silent: /S, and /D=FOLDER as the last argument. The exit status is 2 if nothing was changed because of a refusal.
Target amd64-unicode
RequestExecutionLevel user
ManifestDPIAware true
!ifndef QUICK
    SetCompressor /SOLID lzma
    SetCompressorDictSize 32
!endif
AllowSkipFiles off

!define UNINSTALL_KEY "Software\Microsoft\Windows\CurrentVersion\Uninstall\Etcdscope"
!define APP_PATH_KEY "Software\Microsoft\Windows\CurrentVersion\App Paths\etcdscope.exe"
; After --, nothing in a link counts as an option.
!define OPEN_LINK '"$INSTDIR\etcdscope.exe" -- "%1"'

Name "Etcdscope"
BrandingText "Etcdscope ${VERSION}"
OutFile "${OUTPUT}"
InstallDir "$LOCALAPPDATA\Programs\Etcdscope"
InstallDirRegKey HKCU "${UNINSTALL_KEY}" InstallLocation

!include LogicLib.nsh
!include MUI2.nsh
!include WordFunc.nsh
!include "${LISTS}"
!define MUI_ICON "${ICON}"
!define MUI_UNICON "${ICON}"
!define MUI_FINISHPAGE_RUN "$INSTDIR\etcdscope.exe"
!insertmacro MUI_PAGE_DIRECTORY
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!define MUI_UNCONFIRMPAGE_TEXT_TOP "$(YourFilesStay)"
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English
!insertmacro MUI_LANGUAGE German
!insertmacro MUI_LANGUAGE SimpChinese

LangString StillRunning ${LANG_ENGLISH} "Etcdscope is running, or you may not write to its folder. Close it, then try again."
LangString StillRunning ${LANG_GERMAN} "Etcdscope läuft noch, oder Sie dürfen nicht in seinen Ordner schreiben. Beenden Sie es und versuchen Sie es erneut."
LangString StillRunning ${LANG_SIMPCHINESE} "Etcdscope 正在运行，或者您无权写入其文件夹。请关闭它，然后重试。"
LangString InTheWay ${LANG_ENGLISH} "$0 exists already and would be overwritten. Choose another folder."
LangString InTheWay ${LANG_GERMAN} "$0 gibt es schon und würde überschrieben. Wählen Sie einen anderen Ordner."
LangString InTheWay ${LANG_SIMPCHINESE} "$0 已存在，将会被覆盖。请选择其他文件夹。"
LangString YourFilesStay ${LANG_ENGLISH} "Etcdscope will be removed from this folder. Your connections, drafts and saved passwords stay."
LangString YourFilesStay ${LANG_GERMAN} "Etcdscope wird aus diesem Ordner entfernt. Ihre Verbindungen, Entwürfe und gespeicherten Passwörter bleiben."
LangString YourFilesStay ${LANG_SIMPCHINESE} "将从此文件夹中移除 Etcdscope。您的连接、草稿和已保存的密码会保留。"

VIProductVersion "${VERSION}.0"
VIAddVersionKey /LANG=0 ProductName "Etcdscope"
VIAddVersionKey /LANG=0 FileDescription "Etcdscope Setup"
VIAddVersionKey /LANG=0 FileVersion "${VERSION}"
VIAddVersionKey /LANG=0 LegalCopyright "Apache License 2.0"

!macro Refuse
    SetErrorLevel 2
    Abort
!macroend

; Windows lets nobody write to the library of a program that runs.
!macro WaitUntilClosed
    ${DoWhile} ${FileExists} "$INSTDIR\etcdscope.dll"
        ClearErrors
        FileOpen $0 "$INSTDIR\etcdscope.dll" a
        ${IfNot} ${Errors}
            FileClose $0
            ${Break}
        ${EndIf}
        ${IfNot} ${Cmd} `MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "$(StillRunning)" /SD IDCANCEL IDRETRY`
            !insertmacro Refuse
        ${EndIf}
    ${Loop}
!macroend

!macro NoteIfThere file
    ${If} ${FileExists} "$INSTDIR\${file}"
        StrCpy $0 "$INSTDIR\${file}"
    ${EndIf}
!macroend

!macro RemoveFile file
    Delete "$INSTDIR\${file}"
!macroend

!macro RemoveIfEmpty folder
    RMDir "$INSTDIR\${folder}"
!macroend

!macro RegisterScheme scheme
    WriteRegStr HKCU "Software\Classes\${scheme}" "" "URL:${scheme}"
    WriteRegStr HKCU "Software\Classes\${scheme}" "URL Protocol" ""
    WriteRegStr HKCU "Software\Classes\${scheme}\DefaultIcon" "" "$INSTDIR\etcdscope.exe,0"
    WriteRegStr HKCU "Software\Classes\${scheme}\shell\open\command" "" '${OPEN_LINK}'
!macroend

; Another program may have taken the scheme since.
!macro UnregisterScheme scheme
    ReadRegStr $0 HKCU "Software\Classes\${scheme}\shell\open\command" ""
    ${If} $0 == '${OPEN_LINK}'
        DeleteRegKey HKCU "Software\Classes\${scheme}"
    ${EndIf}
!macroend

; NSIS takes the usual folder in place of one that /D= names wrongly, such as on a missing drive or in quotes.
Function .onInit
    System::Call "kernel32::GetCommandLineW() w .r0"
    ClearErrors
    ${WordFind} $0 "/D=" "E+1}" $0
    ${IfNot} ${Errors}
    ${AndIf} ${Silent}
        StrCpy $0 $0 2
        StrCpy $1 $INSTDIR 2
        ${If} $0 != $1
            !insertmacro Refuse
        ${EndIf}
    ${EndIf}
FunctionEnd

Section
    !insertmacro WaitUntilClosed
    ${If} ${FileExists} "$INSTDIR\etcdscope.dll"
        ; The former version knows its own files. _? makes its uninstaller run in place, so that it can be waited for.
        ExecWait '"$INSTDIR\uninstall.exe" /S _?=$INSTDIR'
    ${Else}
        StrCpy $0 ""
        !insertmacro EachFile NoteIfThere
        !insertmacro NoteIfThere uninstall.exe
        ${If} $0 != ""
            MessageBox MB_OK|MB_ICONSTOP "$(InTheWay)" /SD IDOK
            !insertmacro Refuse
        ${EndIf}
    ${EndIf}

    SetOutPath "$INSTDIR"
    ; First, so that a setup that was interrupted is known as ours, and can be repeated or removed.
    File "${TREE}/etcdscope.dll"
    WriteUninstaller "$INSTDIR\uninstall.exe"
    File /r /x etcdscope.dll "${TREE}/*"

    ; The shortcut starts in this folder, where file dialogs then begin.
    SetOutPath "$PROFILE"
    CreateShortcut "$SMPROGRAMS\Etcdscope.lnk" "$INSTDIR\etcdscope.exe"
    !insertmacro RegisterScheme etcd
    !insertmacro RegisterScheme etcds
    WriteRegStr HKCU "${APP_PATH_KEY}" "" "$INSTDIR\etcdscope.exe"
    WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayName "Etcdscope"
    WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayVersion "${VERSION}"
    WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayIcon "$INSTDIR\etcdscope.exe,0"
    WriteRegStr HKCU "${UNINSTALL_KEY}" Publisher "The Etcdscope authors"
    WriteRegStr HKCU "${UNINSTALL_KEY}" InstallLocation "$INSTDIR"
    WriteRegStr HKCU "${UNINSTALL_KEY}" UninstallString '"$INSTDIR\uninstall.exe"'
    WriteRegStr HKCU "${UNINSTALL_KEY}" QuietUninstallString '"$INSTDIR\uninstall.exe" /S'
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" EstimatedSize ${KIB}
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" NoModify 1
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" NoRepair 1
SectionEnd

Section Uninstall
    !insertmacro WaitUntilClosed
    !insertmacro EachFile RemoveFile
    !insertmacro EachFolder RemoveIfEmpty
    Delete "$INSTDIR\uninstall.exe"
    RMDir "$INSTDIR"
    !insertmacro UnregisterScheme etcd
    !insertmacro UnregisterScheme etcds
    ; These belong to the newest setup, which may have chosen another folder.
    ReadRegStr $0 HKCU "${UNINSTALL_KEY}" InstallLocation
    ${If} $0 == $INSTDIR
        Delete "$SMPROGRAMS\Etcdscope.lnk"
        DeleteRegKey HKCU "${APP_PATH_KEY}"
        DeleteRegKey HKCU "${UNINSTALL_KEY}"
    ${EndIf}
SectionEnd
