/** The heading of Administration → Sign-in and mail, whose views belong to different features. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { PageHead, Tabs } from './page'

export function SignInAndMailHead({ lead }: { lead: string }): ReactElement {
  return (
    <>
      <PageHead title="Sign-in and mail" lead={lead} />
      <Tabs label="Sign-in and mail">
        <Link to="/admin/sign-in">Sign-in</Link>
        <Link to="/admin/sign-up">Sign-up</Link>
        <Link to="/admin/mail">Mail</Link>
      </Tabs>
    </>
  )
}
