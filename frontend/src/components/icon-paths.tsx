/** SVG paths of all icons on a 16 px grid: line icons and the six verdict shapes. */
import type { ReactNode } from 'react'

export const linePaths = {
  back: (
    <>
      <path d="M10 3.500 5.500 8l4.500 4.500" />
    </>
  ),
  bell: (
    <>
      <path d="M4 11V7a4 4 0 0 1 8 0v4l1.3 1.3H2.7zM6.7 14h2.6" />
    </>
  ),
  box: (
    <>
      <path d="m8 1.8 5.6 2.9v6.6L8 14.2l-5.6-2.9V4.7z" />
      <path d="M2.6 4.8 8 7.6l5.4-2.8M8 7.6v6.4" />
    </>
  ),
  project: <path d="M1.8 6h4v4h-4zM10.2 1.8h4v4h-4zM10.2 10.2h4v4h-4zM5.8 8H8M10.2 3.8H8v8.4h2.2" />,
  catalogue: (
    <>
      <rect x="2.2" y="2.2" width="4.8" height="4.8" rx="1" />
      <rect x="9" y="2.2" width="4.8" height="4.8" rx="1" />
      <rect x="2.2" y="9" width="4.8" height="4.8" rx="1" />
      <path d="M11.4 9.2v4.4M9.2 11.4h4.4" />
    </>
  ),
  check: (
    <>
      <path d="m3 8.5 3.3 3.3L13 5" />
    </>
  ),
  clock: (
    <>
      <circle cx="8" cy="8" r="6" />
      <path d="M8 4.6V8l2.3 1.5" />
    </>
  ),
  cluster: (
    <>
      <rect x="2" y="2.5" width="12" height="4.5" rx="1.2" />
      <rect x="2" y="9" width="12" height="4.5" rx="1.2" />
      <path d="M4.6 4.75h.01M4.6 11.25h.01M7 4.75h4.5M7 11.25h4.5" />
    </>
  ),
  copy: (
    <>
      <rect x="5.5" y="5.5" width="8" height="8" rx="1.2" />
      <path d="M10.5 5.5V3.7a1.2 1.2 0 0 0-1.2-1.2H3.7a1.2 1.2 0 0 0-1.2 1.2v5.6a1.2 1.2 0 0 0 1.2 1.2h1.8" />
    </>
  ),
  dots: (
    <>
      <path d="M3.5 8h.01M8 8h.01M12.5 8h.01" strokeWidth="2.4" />
    </>
  ),
  down: (
    <>
      <path d="m3.5 6 4.5 4.5L12.5 6" />
    </>
  ),
  'down-load': (
    <>
      <path d="M8 2.5v8M4.5 7.5 8 11l3.5-3.5M2.5 13.5h11" />
    </>
  ),
  edit: (
    <>
      <path d="M9.800 3.700 12.300 6.200 5.500 13H3v-2.500z" />
    </>
  ),
  tag: (
    <>
      <path d="M2.500 2.500h5.200l5.800 5.800-5.200 5.200-5.800-5.800z" />
      <circle cx="5.400" cy="5.400" r=".9" />
    </>
  ),
  external: (
    <>
      <path d="M9.500 2.500h4v4M13.500 2.500 7.500 8.500" />
      <path d="M11.500 9.500v3.200a.8.8 0 0 1-.8.8H3.300a.8.8 0 0 1-.8-.8V5.300a.8.8 0 0 1 .8-.8h3.200" />
    </>
  ),
  eye: (
    <>
      <path d="M1.5 8S4 3.5 8 3.5 14.5 8 14.5 8 12 12.5 8 12.5 1.5 8 1.5 8z" />
      <circle cx="8" cy="8" r="2" />
    </>
  ),
  filter: (
    <>
      <path d="M2.5 4h11M4.5 8h7M6.5 12h3" />
    </>
  ),
  help: (
    <>
      <circle cx="8" cy="8" r="6" />
      <path d="M6.300 6.400a1.750 1.750 0 1 1 2.600 1.500c-.600.350-.900.700-.900 1.200M8 11.300h.01" />
    </>
  ),
  home: (
    <>
      <path d="M2.5 7.2 8 2.7l5.5 4.5V13a.8.8 0 0 1-.8.8H3.3a.8.8 0 0 1-.8-.8z" />
      <path d="M6.3 13.8V9.5h3.4v4.3" />
    </>
  ),
  key: (
    <>
      <circle cx="5.3" cy="10.7" r="2.8" />
      <path d="m7.3 8.7 6-6M11 5l2 2M9 7l1.3 1.3" />
    </>
  ),
  link: (
    <>
      <path d="M6.5 9.5 9.5 6.5M7 4.5l1.3-1.3a3.2 3.2 0 0 1 4.5 4.5L11.5 9" />
      <path d="M9 11.5l-1.3 1.3a3.2 3.2 0 0 1-4.5-4.5L4.5 7" />
    </>
  ),
  menu: (
    <>
      <path d="M2.5 4.5h11M2.5 8h11M2.5 11.5h11" />
    </>
  ),
  minus: (
    <>
      <path d="M3 8h10" />
    </>
  ),
  out: (
    <>
      <path d="M6 13.500H3.300a.8.8 0 0 1-.8-.8V3.300a.8.8 0 0 1 .8-.8H6M10.500 11l3-3-3-3M13.500 8H6" />
    </>
  ),
  pause: (
    <>
      <path d="M5.5 3.5v9M10.5 3.5v9" />
    </>
  ),
  play: (
    <>
      <path d="M5 3v10l8-5z" />
    </>
  ),
  meter: (
    <>
      <path d="M2.6 11.600a6 6 0 1 1 10.800 0M8 9.200l2.600-3.200" />
    </>
  ),
  plus: (
    <>
      <path d="M8 3v10M3 8h10" />
    </>
  ),
  restart: (
    <>
      <path d="M13.3 8A5.3 5.3 0 1 1 11.5 4l1.8 1.6M13.3 2.4v3.2h-3.2" />
    </>
  ),
  right: (
    <>
      <path d="m6 3.5 4.5 4.5L6 12.5" />
    </>
  ),
  scale: (
    <>
      <path d="M9.5 2.5h4v4M13.5 2.5 9 7M6.5 13.5h-4v-4M2.5 13.5 7 9" />
    </>
  ),
  search: (
    <>
      <circle cx="7" cy="7" r="4.5" />
      <path d="m10.5 10.5 3.3 3.3" />
    </>
  ),
  services: (
    <>
      <path d="m8 2 6 3-6 3-6-3z" />
      <path d="m2 8.2 6 3 6-3M2 11.2l6 3 6-3" />
    </>
  ),
  settings: (
    <>
      <path d="M2 4.500h6.500M12.500 4.500H14M2 11.500h1.500M7.500 11.500H14" />
      <circle cx="10.500" cy="4.500" r="2" />
      <circle cx="5.500" cy="11.500" r="2" />
    </>
  ),
  shield: (
    <>
      <path d="M8 1.8 13 3.6v4c0 3.2-2.1 5.5-5 6.6-2.9-1.1-5-3.4-5-6.6v-4z" />
      <path d="m5.7 8 1.7 1.7 3-3.2" />
    </>
  ),
  terminal: (
    <>
      <rect x="1.8" y="2.5" width="12.4" height="11" rx="1.4" />
      <path d="m4.5 6 2.3 2-2.3 2M8.5 10.5h3" />
    </>
  ),
  theme: (
    <>
      <circle cx="8" cy="8" r="5.8" />
      <path d="M8 2.2a5.8 5.8 0 0 1 0 11.6z" fill="currentColor" stroke="none" />
    </>
  ),
  todo: (
    <>
      <circle cx="8" cy="8" r="5.5" strokeDasharray="1 2.45" />
    </>
  ),
  trash: (
    <>
      <path d="M3 4.500h10M6.500 4.500V3h3v1.500M4.500 4.500l.6 9h5.800l.6-9" />
    </>
  ),
  up: (
    <>
      <path d="M8 13.5v-11M3.5 7 8 2.5 12.5 7" />
    </>
  ),
  user: (
    <>
      <circle cx="8" cy="5.4" r="2.7" />
      <path d="M2.8 13.8c.6-2.6 2.7-4 5.2-4s4.600 1.400 5.200 4" />
    </>
  ),
  x: (
    <>
      <path d="m4 4 8 8M12 4l-8 8" />
    </>
  ),
} satisfies Record<string, ReactNode>

export const verdictPaths = {
  degraded: (
    <>
      <path d="M7.1 1.7a1.05 1.05 0 0 1 1.8 0l6.1 11a1.05 1.05 0 0 1-.9 1.6H1.9a1.05 1.05 0 0 1-.9-1.6z" />
      <path d="M8 5.7v3.8M8 11.9h.01" fill="none" stroke="var(--aw-surface)" strokeWidth="1.7" strokeLinecap="round" />
    </>
  ),
  failed: (
    <>
      <path d="M5.1 1h5.8L15 5.1v5.8L10.9 15H5.1L1 10.9V5.1z" />
      <path
        d="m5.5 5.5 5 5M10.5 5.5l-5 5"
        fill="none"
        stroke="var(--aw-surface)"
        strokeWidth="1.7"
        strokeLinecap="round"
      />
    </>
  ),
  healthy: (
    <>
      <circle cx="8" cy="8" r="7" />
      <path
        d="m4.8 8.3 2.2 2.2 4.2-4.7"
        fill="none"
        stroke="var(--aw-surface)"
        strokeWidth="1.7"
        strokeLinecap="round"
        strokeLinejoin="round"
      />
    </>
  ),
  progressing: (
    <>
      <circle cx="8" cy="8" r="5.8" fill="none" stroke="currentColor" strokeWidth="2.2" opacity=".25" />
      <path
        className="spin"
        d="M8 2.2A5.8 5.8 0 0 1 13.8 8"
        fill="none"
        stroke="currentColor"
        strokeWidth="2.2"
        strokeLinecap="round"
      />
    </>
  ),
  suspended: (
    <>
      <rect x="1.5" y="1.5" width="13" height="13" rx="2.5" />
      <path d="M6 5.2v5.6M10 5.2v5.6" fill="none" stroke="var(--aw-surface)" strokeWidth="1.8" strokeLinecap="round" />
    </>
  ),
  unknown: (
    <>
      <circle cx="8" cy="8" r="6.3" fill="none" stroke="currentColor" strokeWidth="1.5" strokeDasharray="2.6 1.9" />
      <path
        d="M6.3 6.4a1.75 1.75 0 1 1 2.6 1.5c-.6.35-.9.7-.9 1.3M8 11.3h.01"
        fill="none"
        stroke="currentColor"
        strokeWidth="1.5"
        strokeLinecap="round"
      />
    </>
  ),
} satisfies Record<string, ReactNode>
