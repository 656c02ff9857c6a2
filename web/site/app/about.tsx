import { StaffSection } from '../feeds/directory/staff.tsx';
import { AboutPage } from '../instance/about/about.tsx';

export function About() {
  return <AboutPage staff={<StaffSection />} />;
}
